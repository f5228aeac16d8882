/* Of the code that `often.ld` does not name, puts that behind all other code which the check of an XML file seldom runs.

   The rest then lies close together, also where `often.ld` is out of date. The patterns match the mangled names of functions;
   one that matches too much or nothing changes only the memory that the program takes. */
SECTIONS {
  .text.seldom : {
    /* Sorting long lists */
    *(.text.*4sort*quicksort* .text.*4sort*drift* .text.*4sort*pivot* .text.*4sort*smallsort*sort[48]*)
    *(.text.*4sort*merge* .text.*4sort8unstable*)
    /* Other kinds of input */
    *(.text.*cib_model*pcs* .text.*cib_model*crmsh* .text.*cib_model*salvage* .text.*jsonc_parser*)
    *(.text.*lzma* .text.*bz2* .text.*bzip2* .text.*miniz* .text.*flate2* .text.*3tar* .text.*encoding_rs7variant*)
    *(.text.*5input7archive* .text.*2io4Read* .text.*translation6pasted* .text.*cib_lint7program* .text.*4mpmc*)
    *(.text.*toml*)
    *(.text.*schema8diagnose* .text.*regex_lite*)
    /* Other commands and formats */
    *(.text.*cib_model*drill* .text.*cib_lint*drill*)
    *(.text.*cib_lint7fencing* .text.*cib_lint5needs* .text.*cib_lint4page* .text.*6render4html* .text.*sha2*)
    *(.text.*cib_lint3fix* .text.*similar* .text.*write_children* .text.*write_attributes* .text.*7element5write* .text.*3cli3fix*)
    *(.text.*serde* .text.*flt2dec*)
    *(.text.*6render5fancy* .text.*miette* .text.*textwrap* .text.*icu_*)
    *(.text.*clap_complete* .text.*clap_mangen* .text.*clap_builder6output* .text.*indicatif* .text.*process_wrap*)
    /* Backtraces */
    *(.text.*backtrace_rs* .text.*gimli* .text.*addr2line* .text.*rustc_demangle*)
  }
} INSERT AFTER .text;

/* Tables for other encodings, for archives and for numbers with a point. */
SECTIONS {
  .rodata.seldom : {
    *(.rodata.*encoding_rs* .rodata.*crc32fast* .rodata.*dec2flt* .rodata.*flt2dec*)
  }
} INSERT AFTER .eh_frame;
