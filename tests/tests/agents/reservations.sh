# A stand-in for mpathpersist and sg_persist. It keeps the keys of one disk in a file, and prints them as both tools do.
for argument in "$@"; do
    case $previous$argument in
    -S*) key=$argument ;;
    *--param-sark=*) key=${argument#*=} ;;
    esac
    previous=$argument
done
line() {
    printf '    0x%x\n' "0x${key#0x}"
}
case " $* " in
*" --register "* | *" -I "*) line >line && cat line >>keys ;;
*" -i "*"-k "*) cat keys ;;
*" -i "*"-r "*) echo ' Key=0x1 ' ;;
esac
