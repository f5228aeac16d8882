# shellcheck shell=sh
# A stand-in for mpathpersist and sg_persist. It keeps the keys of one disk in a file, and prints them as both tools do.
for argument in "$@"; do
    if [ "$previous" = -S ]; then key=$argument; fi
    case $argument in
    --param-sark=*) key=${argument#*=} ;;
    esac
    previous=$argument
done
case " $* " in
*" --register "* | *" -I "*) line=$(printf '    0x%x' "0x${key#0x}") && echo "$line" >>keys ;;
*" -i "*"-k "*) cat keys ;;
*" -i "*"-r "*) echo ' Key=0xffff ' ;; # Another node holds the reservation.
esac
