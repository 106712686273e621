#!/bin/bash
# Converts one file to an A4 PDF for DocumentConverter.cs. Input is untrusted, so the conversion runs in a sandbox:
#   convert.sh --box             converts one file in a new bubblewrap sandbox
#   convert.sh --listen ADDRESS  serves a socket path or port, one file at a time, in a container or isolated service
# Request: the line "FORMAT BYTES fit|fill color|gray", then the file. Response: the line "BYTES", then the PDF.
# A response of 0 bytes means failure. Closing the socket, even for writing only, cancels the conversion.
# The format "list" returns the names of the formats that the installed programs support.
set -u
self=$(realpath "$0") work=/tmp/actors-convert
seconds=45 memory=$((2 << 30)) file_bytes=$((256 << 20))
processes=128 # Includes threads. A conversion gets 8 fewer, so that this script can still respond.
raster=/usr/lib/cups/filter/rastertopdf

has() { command -v "$@" >/dev/null; }
has_office() { has soffice && has pdftocairo && [ -e "$(dirname "$(realpath "$(command -v soffice)")")/lib$1lo.so" ]; }

list() {
    if has vips && has img2pdf; then echo jpeg png webp heic; fi
    if has_office sw; then echo docx odt rtf txt; fi
    if has_office sc; then echo xlsx ods; fi
    if has_office sd; then echo pptx odp; fi
    if has $raster && has pdftocairo; then echo pwg urf; fi
    if has gs; then echo gray; fi
}

photo() { # Scales to 300 dpi, applies the EXIF orientation, and strips metadata such as the GPS location.
    local layout=(--fit into --border 5mm)
    [ "$1" = fit ] || layout=(--fit fill)
    vips thumbnail in 'photo.jpg[Q=88,background=255,strip]' 3508 --size down --export-profile srgb &&
        img2pdf --pagesize A4 --auto-orient "${layout[@]}" -o out.pdf photo.jpg
}

on_a4() { pdftocairo -pdf -paper A4 -expand "$1" out.pdf; }

office() { # Forces the import filter of the detected format, so that LibreOffice cannot choose another one.
    mkdir -p profile/user
    cat >profile/user/registrymodifications.xcu <<'END'
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting">
<prop oor:name="DisableMacrosExecution"><value>true</value></prop>
<prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop>
</item>
<item oor:path="/org.openoffice.Setup/L10N"><prop oor:name="ooSetupSystemLocale"><value>en-GB</value></prop></item>
</oor:items>
END
    soffice "-env:UserInstallation=file://$work/profile" --headless --norestore --infilter="$1" \
        --convert-to pdf --outdir made in &&
        on_a4 made/in.pdf
}

convert() {
    case $1 in
        pdf) mv in out.pdf ;;
        jpeg | png | webp | heic) photo "$2" ;;
        docx) office 'MS Word 2007 XML' ;;
        odt) office writer8 ;;
        rtf) office 'Rich Text Format' ;;
        txt) office 'Text (encoded):UTF8' ;;
        xlsx) office 'Calc MS Excel 2007 XML' ;;
        ods) office calc8 ;;
        pptx) office 'Impress MS PowerPoint 2007 XML' ;;
        odp) office impress8 ;;
        pwg | urf) $raster 1 counter document 1 '' in >raster.pdf && on_a4 raster.pdf ;;
        *) false ;;
    esac || return
    [ "$3" = color ] || {
        gs -q -dSAFER -dBATCH -dNOPAUSE -dAutoRotatePages=/None -sDEVICE=pdfwrite -sColorConversionStrategy=Gray \
            -o gray.pdf out.pdf && mv gray.pdf out.pdf
    }
}

handle_request() {
    local format bytes layout colors conversion
    read -r -t 30 format bytes layout colors || return 0
    mkdir $work && cd $work || return
    if [ "$format" = list ]; then
        list >out.pdf
    else
        timeout 60 head -c "$bytes" >in || return
        env -i PATH=/usr/bin:/bin HOME=$work TMPDIR=$work LC_ALL=C.UTF-8 VIPS_BLOCK_UNTRUSTED=1 VIPS_CONCURRENCY=2 \
            MALLOC_ARENA_MAX=2 MAX_CONCURRENCY=2 timeout -s KILL $seconds \
            prlimit --as=$memory --fsize=$file_bytes --core=0 --nproc=$((processes - 8)) \
            bash "$self" --convert "$format" "$layout" "$colors" </dev/null >/dev/null 2>&1 &
        conversion=$!
        if [ -S /dev/stdin ]; then # When the API process disconnects, SIGALRM makes timeout expire immediately.
            { read -r _; kill -ALRM $conversion; } <&0 >/dev/null 2>&1 &
            disown
        fi
        wait $conversion 2>/dev/null || rm -f out.pdf
    fi
    [ -f out.pdf ] || : >out.pdf
    stat -c %s out.pdf && timeout 60 cat out.pdf
}

find_other_processes() { # Sets "found" to this user's processes, except this one, its parent and PID 1.
    local process
    found=()
    for process in /proc/[0-9]*; do
        [[ ! -O $process || " 1 $$ $PPID " == *" ${process#/proc/} "* ]] || found+=("${process#/proc/}")
    done
}

clean() { # Removes the processes and files left by one conversion, so that they cannot affect the next.
    find_other_processes
    for _ in {1..10}; do # Stop them first, or a fork bomb replaces each process that is killed.
        [ ${#found[@]} = 0 ] || kill -STOP "${found[@]}" 2>/dev/null
        find_other_processes
    done
    [ ${#found[@]} = 0 ] || kill -KILL "${found[@]}" 2>/dev/null
    cd / && chmod -Rf u+rwx $work
    rm -rf $work
}

# Runs its arguments with user namespaces denied. seccomp cannot inspect the flags of clone3; on ENOSYS libc uses clone.
deny_user_namespaces='
import errno, os, seccomp, signal, sys
CLONE_NEWUSER = 0x10000000
new_user = seccomp.Arg(0, seccomp.MASKED_EQ, CLONE_NEWUSER, CLONE_NEWUSER)
rules = seccomp.SyscallFilter(seccomp.ALLOW)
rules.add_rule(seccomp.ERRNO(errno.EPERM), "unshare", new_user)
rules.add_rule(seccomp.ERRNO(errno.EPERM), "clone", new_user)
rules.add_rule(seccomp.ERRNO(errno.ENOSYS), "clone3")
rules.load()
for ignored_by_python in signal.SIGPIPE, signal.SIGXFSZ:
    signal.signal(ignored_by_python, signal.SIG_DFL)
os.execvp(sys.argv[1], sys.argv[1:])'

wrapper=()
case ${1:-} in
    --box)
        # The process limit does not apply to root, even under another uid in a user namespace. The script is passed
        # as a descriptor because the unprivileged user may have no access to its folder.
        [ "$(id -u)" != 0 ] || wrapper=(setpriv --reuid 65534 --regid 65534 --clear-groups)
        # Do not use exec: --die-with-parent tracks the parent thread, and the API process's threads can exit.
        "${wrapper[@]}" bwrap --disable-userns --as-pid-1 \
            --unshare-all --unshare-user --uid 65534 --gid 65534 --hostname box --cap-drop ALL \
            --die-with-parent --new-session --clearenv \
            --ro-bind /usr /usr --tmpfs /usr/local --remount-ro /usr/local \
            --symlink usr/lib /lib --symlink usr/lib64 /lib64 --symlink usr/bin /bin \
            --ro-bind-try /etc/fonts{,} --ro-bind-try /etc/libreoffice{,} \
            --ro-bind-try /etc/alternatives{,} --ro-bind-try /etc/ghostscript{,} \
            --ro-bind-try /var/cache/fontconfig{,} --ro-bind-try /var/lib/ghostscript{,} --ro-bind-data 3 /convert.sh \
            --proc /proc --dev /dev --remount-ro /dev --size $((2 * file_bytes)) --tmpfs /tmp \
            --remount-ro / --chdir / --setenv PATH /usr/bin \
            prlimit --nproc=$processes bash /convert.sh --answer 3<"$self" ;;
    --listen)
        find_other_processes
        [ "$(id -u)" != 0 ] && [ ${#found[@]} = 0 ] || {
            echo "--listen needs a dedicated non-root user: it kills that user's other processes after each file." >&2
            exit 2
        }
        [[ $2 == /* ]] && address="UNIX-LISTEN:$2,unlink-early,mode=666" || address="TCP-LISTEN:$2,reuseaddr"
        # The systemd unit and Docker already deny user namespaces. Podman and some Kubernetes runtimes do not.
        if unshare --user true 2>/dev/null; then wrapper=(/usr/bin/python3 -I -c "$deny_user_namespaces"); fi
        exec "${wrapper[@]}" prlimit --nproc=$processes \
            socat "$address,fork,max-children=1,backlog=64" "EXEC:bash $self --connection,nofork" ;;
    --connection) clean; handle_request; clean ;;
    --answer) handle_request ;;
    --convert) convert "${@:2}" ;;
    *) sed -n '2,7s/^# //p' "$self"; exit 2 ;;
esac
