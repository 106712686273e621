#!/bin/bash
# Turns one file into a PDF on A4 (DocumentConverter.cs is the other end). Files are hostile until proved otherwise, so it runs in a box:
#   convert.sh --box             in one that bubblewrap makes for this file
#   convert.sh --listen ADDRESS  in a container or service without network, for one file after the other; a socket's path, or a port
# Request: the line "FORMAT BYTES fit|fill color|gray", then the file. Answer: the line "BYTES", then the PDF; 0 bytes when it failed.
# Closing a socket, even for writing only, cancels the conversion.
# The format "list" is answered with the names of those that the installed programs can do.
set -u
self=$(realpath "$0") work=/tmp/actors-convert
seconds=45 memory=$((2 << 30)) file_bytes=$((256 << 20))
processes=128 # including threads; a conversion gets 8 fewer, so that this script can still answer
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

photo() { # 300 dpi, turned as its EXIF says, without the place where it was taken
    local layout=(--fit into --border 5mm)
    [ "$1" = fit ] || layout=(--fit fill)
    vips thumbnail in 'photo.jpg[Q=88,background=255,strip]' 3508 --size down --export-profile srgb &&
        img2pdf --pagesize A4 --auto-orient "${layout[@]}" -o out.pdf photo.jpg
}

on_a4() { pdftocairo -pdf -paper A4 -expand "$1" out.pdf; }

office() { # by the filter of the format that was recognised, whatever else LibreOffice might take it for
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
    soffice "-env:UserInstallation=file://$work/profile" --headless --norestore --infilter="$1" --convert-to pdf --outdir made in &&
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
    [ "$3" = color ] || { gs -q -dSAFER -dBATCH -dNOPAUSE -dAutoRotatePages=/None -sDEVICE=pdfwrite -sColorConversionStrategy=Gray -o gray.pdf out.pdf && mv gray.pdf out.pdf; }
}

answer() {
    local format bytes layout colors conversion
    read -r -t 30 format bytes layout colors || return 0
    mkdir $work && cd $work || return
    if [ "$format" = list ]; then
        list >out.pdf
    else
        timeout 60 head -c "$bytes" >in || return
        env -i PATH=/usr/bin:/bin HOME=$work TMPDIR=$work LC_ALL=C.UTF-8 VIPS_BLOCK_UNTRUSTED=1 VIPS_CONCURRENCY=2 MALLOC_ARENA_MAX=2 \
            MAX_CONCURRENCY=2 timeout -s KILL $seconds \
            prlimit --as=$memory --fsize=$file_bytes --core=0 --nproc=$((processes - 8)) \
            bash "$self" --convert "$format" "$layout" "$colors" </dev/null >/dev/null 2>&1 &
        conversion=$!
        if [ -S /dev/stdin ]; then # when the server disconnects, SIGALRM makes timeout act as if the time were up
            { read -r _; kill -ALRM $conversion; } <&0 >/dev/null 2>&1 &
            disown
        fi
        wait $conversion 2>/dev/null || rm -f out.pdf
    fi
    [ -f out.pdf ] || : >out.pdf
    stat -c %s out.pdf && timeout 60 cat out.pdf
}

strangers() { # the processes of this user, but for this one, its parent and a container's first
    local process
    found=()
    for process in /proc/[0-9]*; do
        [[ ! -O $process || " 1 $$ $PPID " == *" ${process#/proc/} "* ]] || found+=("${process#/proc/}")
    done
}

clean() { # what one file left must not meet the next
    strangers
    for _ in {1..10}; do # stop them first, or a fork bomb replaces each process that is killed
        [ ${#found[@]} = 0 ] || kill -STOP "${found[@]}" 2>/dev/null
        strangers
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
        # no exec: --die-with-parent means the parent's thread, and a server's threads come and go
        "${wrapper[@]}" bwrap --disable-userns --as-pid-1 \
            --unshare-all --unshare-user --uid 65534 --gid 65534 --hostname box --cap-drop ALL --die-with-parent --new-session --clearenv \
            --ro-bind /usr /usr --tmpfs /usr/local --remount-ro /usr/local --symlink usr/lib /lib --symlink usr/lib64 /lib64 --symlink usr/bin /bin \
            --ro-bind-try /etc/fonts{,} --ro-bind-try /etc/libreoffice{,} --ro-bind-try /etc/alternatives{,} --ro-bind-try /etc/ghostscript{,} \
            --ro-bind-try /var/cache/fontconfig{,} --ro-bind-try /var/lib/ghostscript{,} --ro-bind-data 3 /convert.sh \
            --proc /proc --dev /dev --remount-ro /dev --size $((2 * file_bytes)) --tmpfs /tmp --remount-ro / --chdir / --setenv PATH /usr/bin \
            prlimit --nproc=$processes bash /convert.sh --answer 3<"$self" ;;
    --listen)
        strangers
        [ "$(id -u)" != 0 ] && [ ${#found[@]} = 0 ] || { echo "--listen needs a user of its own, whose other processes it ends after each file." >&2; exit 2; }
        [[ $2 == /* ]] && address="UNIX-LISTEN:$2,unlink-early,mode=666" || address="TCP-LISTEN:$2,reuseaddr"
        # The systemd unit and Docker already deny user namespaces. Podman and some Kubernetes runtimes do not.
        if unshare --user true 2>/dev/null; then wrapper=(/usr/bin/python3 -I -c "$deny_user_namespaces"); fi
        exec "${wrapper[@]}" prlimit --nproc=$processes \
            socat "$address,fork,max-children=1,backlog=64" "EXEC:bash $self --connection,nofork" ;;
    --connection) clean; answer; clean ;;
    --answer) answer ;;
    --convert) convert "${@:2}" ;;
    *) sed -n '2,7s/^# //p' "$self"; exit 2 ;;
esac
