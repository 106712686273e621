#!/bin/bash
# Runs a private CUPS server with the default queue "Hall" for a simulated IPP printer, until standard input closes.
# That happens even if the test process is killed. See CupsPrinter.cs.
# Usage, in an empty folder: cups-printer.sh <port> [ippeveprinter options]
set -eu
port=$1
shift
export PATH=$PATH:/usr/sbin CUPS_SERVER=$PWD/cups/socket
trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT

wait_until() {
    until "$@" >/dev/null 2>&1; do
        [ $SECONDS -lt 100 ] || { echo "Timed out: $*" && exit 1; }
        sleep 0.1
    done
}

# CUPS runs its filters as the user lp.
chmod go+x .
mkdir -p cups/{spool/tmp,cache} spool output

# ippeveprinter runs this command for each job, and reads the printer's state from its standard error. The command
# first executes the instructions that the test has left for the next job, if any.
cat >print <<END
#!/bin/bash
cd '$PWD'
END
cat >>print <<'END'
is_cancelled() { ipptool -tv "$IPP_JOB_URI" get-job-attributes.test | grep -q processing-to-stop-point; }
# Like a real printer, it ends a cancelled job only when the fault is cleared.
stop_with() {
    echo "STATE: +$1" >&2
    until rm resume 2>/dev/null; do
        [ -f print ] || exit 1
        if [ ! -f cancelled ] && is_cancelled; then touch cancelled; fi
        sleep 0.2
    done
    echo "STATE: -$1" >&2
    if is_cancelled; then exit; fi
}
sheets=0
print_up_to() {
    while [ $sheets -lt "$1" ]; do
        echo "$IPP_JOB_ID" >>tray
        echo "ATTR: job-impressions-completed=$((++sheets))" >&2
    done
}
if mv next-job this-job 2>/dev/null; then . ./this-job; fi
env | grep '^IPP_' >"output/$IPP_JOB_ID.attributes"
cp "$1" printing.pdf && mv printing.pdf "output/$IPP_JOB_ID.pdf"
END
chmod +x print

# ippeveprinter does not start without a system bus, even if it advertises nothing.
export DBUS_SYSTEM_BUS_ADDRESS=unix:path=$PWD/bus
dbus-daemon --session --nofork --address="$DBUS_SYSTEM_BUS_ADDRESS" >bus.log 2>&1 &
wait_until test -S bus
ippeveprinter -r off -n localhost -p "$port" -d spool -c "$PWD/print" -f application/pdf,image/pwg-raster "$@" Hall \
    >printer.log 2>&1 &

printf '%s\n' "Listen $CUPS_SERVER" 'Browsing No' 'DefaultAuthType None' \
    '<Policy default>' '<Limit All>' 'Order deny,allow' '</Limit>' '</Policy>' >cups/cupsd.conf
printf "%s $PWD/cups%s\n" ServerRoot '' StateDir '' RequestRoot /spool TempDir /spool/tmp \
    CacheDir /cache ErrorLog /log AccessLog /access PageLog /pages Printcap /printcap >cups/files.conf
cupsd -f -c "$PWD/cups/cupsd.conf" -s "$PWD/cups/files.conf" >cupsd.log 2>&1 &

uri=ipp://localhost:$port/ipp/print
wait_until test -S "$CUPS_SERVER"
wait_until ipptool "$uri" get-jobs.test
lpadmin -p Hall -E -v "$uri" -m everywhere
wait_until test -f cups/ppd/Hall.ppd
lpadmin -d Hall
echo ready
cat >/dev/null
