#!/bin/bash
# Converts one file to an A4 PDF for DocumentConverter.cs. Input is untrusted, so the conversion runs in a sandbox:
#   convert.sh --box             converts one file in a new bubblewrap sandbox
#   convert.sh --listen ADDRESS  serves a socket path or port, one file at a time, in a container or isolated service
# Request: the line "FORMAT BYTES fit|fill color|gray LANGUAGE", then the file. Response: the line "BYTES", then the PDF.
# A response of 0 bytes means failure. Closing the socket, even for writing only, cancels the conversion.
# The format "list" returns the formats that the installed programs support, and what they lack (ConverterGaps.cs).
set -u
self=$(realpath "$0") work=/tmp/actors-convert
seconds=45 memory=$((2 << 30)) file_bytes=$((256 << 20))
processes=128 # Includes threads. A conversion gets 8 fewer, so that this script can still respond.
raster=/usr/lib/cups/filter/rastertopdf

has() { command -v "$@" >/dev/null; }
has_office() { has soffice && has pdftocairo && [ -e "$(dirname "$(realpath "$(command -v soffice)")")/lib$1lo.so" ]; }

has_font() { [ -n "$(fc-list "$1:color=false" family)" ]; }
has_characters() { for character; do has_font ":charset=$character" || return; done; }

# Version 1.18 is the first that opens the HDR photos of iOS 18. Some distributions package the HEVC decoder separately.
check_libheif='
import ctypes
HEVC = 1
heif = ctypes.CDLL("libheif.so.1")
heif.heif_get_version.restype = ctypes.c_char_p
print("libheif:" + heif.heif_get_version().decode())
if (heif.heif_get_version_number_major(), heif.heif_get_version_number_minor()) < (1, 18):
    print("lacks:hdr")
elif not heif.heif_have_decoder_for_format(HEVC):
    print("lacks:hevc")'

list() {
    if has vips && has img2pdf; then
        echo webp heic tiff gif
        python3 -I -c "$check_libheif" 2>/dev/null && has heif-convert || echo lacks:hdr
    fi
    if has_office sw; then echo docx doc odt rtf txt; fi
    if has_office sw && has python3; then echo csv; fi
    if has_office sc; then echo xlsx xls ods; fi
    if has_office sd; then echo pptx ppt odp; fi
    if has_office sw || has_office sc || has_office sd; then
        has_office sm || echo lacks:formulas
        has_characters 4e2d 3072 d55c || echo lacks:cjk # Chinese, Japanese and Korean
        has_characters 0939 0995 0ba4 0e20 1780 12a0 || echo lacks:scripts # Hindi, Bengali, Tamil, Thai, Khmer, Amharic
        has_characters 1f600 1f44d || echo lacks:emoji
        has_font 'Liberation Sans' && has_font Carlito && has_font Caladea || echo lacks:metrics
    fi
    if has $raster && has pdftocairo; then echo pwg urf; fi
    if has gs; then echo gray; fi
}

to_jpeg() { # Scales to 300 dpi, applies the EXIF orientation, and strips metadata such as the GPS location.
    local profile=(--export-profile srgb)
    # With that profile, libvips 8.14 gives the white of a black and white scan a blue tint.
    [[ $(vipsheader -f interpretation "$1") != *@(B_W|GREY16)* ]] || profile=()
    vips thumbnail "$1" "$2[Q=88,background=255,strip]" 3508 --size down "${profile[@]}"
}

jpegs_to_pdf() {
    local layout=(--fit into --border 5mm)
    [ "$1" = fit ] || layout=(--fit fill)
    img2pdf --pagesize A4 --auto-orient "${layout[@]}" -o out.pdf "${@:2}"
}

photo() { to_jpeg in photo.jpg && jpegs_to_pdf "$1" photo.jpg; } # An animation is printed as its first frame.

heic() { # libvips 8.14 fails on the HDR photos of iOS 18 even with libheif 1.19, but libheif's own program reads them.
    photo "$1" && return
    heif-convert -q 95 in decoded.jpg || return
    local decoded=(decoded*.jpg) # The names are numbered if the file has several images.
    mv "${decoded[0]}" in && photo "$1"
}

tiff() {
    local count page source stretch pages=()
    count=$(vipsheader -f n-pages in) || return
    for ((page = 0; page < count; page++)); do
        source="in[page=$page]"
        # The pixels of a fax are not square: it has 204 by 98 dpi.
        stretch=$(vipsheader -a "$source" | awk '
            $1 == "xres:" && !x { x = $2 }
            $1 == "yres:" && !y { y = $2 }
            END { print (x > 0 && y > 0 && x / y <= 4 && y / x <= 4) ? x / y : 1 }')
        if [ "$stretch" != 1 ]; then
            vips resize "$source" square.tif 1 --vscale "$stretch" || return
            source=square.tif
        fi
        to_jpeg "$source" "$page.jpg" || return
        pages+=("$page.jpg")
    done
    jpegs_to_pdf "$1" "${pages[@]}"
}

on_a4() { pdftocairo -pdf -paper A4 -expand "$1" out.pdf; }

office() { # Forces the import filter of the detected format, so that LibreOffice cannot choose another one.
    mkdir -p profile/user
    cat >profile/user/registrymodifications.xcu <<END
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting">
<prop oor:name="DisableMacrosExecution"><value>true</value></prop>
<prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop>
</item>
<item oor:path="/org.openoffice.Setup/L10N"><prop oor:name="ooSetupSystemLocale"><value>$locale</value></prop></item>
</oor:items>
END
    # LibreOffice 7.4 prefers a colour font for emoji, but leaves its characters out of the PDF.
    cat >fonts.conf <<'END'
<fontconfig><include>/etc/fonts/fonts.conf</include>
<selectfont><rejectfont><pattern><patelt name="color"><bool>true</bool></patelt></pattern></rejectfont></selectfont>
</fontconfig>
END
    FONTCONFIG_FILE=$work/fonts.conf soffice "-env:UserInstallation=file://$work/profile" --headless --norestore \
        --infilter="$1" --convert-to pdf --outdir made in &&
        on_a4 made/in.pdf
}

# Impress drops a formula that shares its text box with text. PowerPoint also saves a picture of each such box, as the
# fallback for programs that lack the feature "a14". Removing the first choice makes Impress use that picture.
# LibreOffice 26.8 needs such a picture for every formula on a slide, but old versions of Impress did not save one.
use_formula_pictures() {
    python3 -I - <<'END' && mv pictures.zip in
import re, shutil, zipfile


def choose(match):
    choice, fallback = match.groups()
    return b'<mc:Choice Requires="none"/>' + fallback if b"<a14:m" in choice and b"<a:blip" in fallback else match[0]


with zipfile.ZipFile("in") as source, zipfile.ZipFile("pictures.zip", "w") as target:
    for name in source.namelist():
        with source.open(name) as old, target.open(name, "w") as new:
            if re.fullmatch(r"ppt/slides/[^/]+\.xml", name):
                new.write(re.sub(rb"(?s)(<mc:Choice\b.*?</mc:Choice>)\s*(<mc:Fallback\b.*?</mc:AlternateContent>)",
                                 choose, old.read()))
            else:
                shutil.copyfileobj(old, new)
END
}

# Turns UTF-8 CSV into a text document with tables. Calc would evaluate formulas, drop leading zeros and clip long
# cells. Here, cells wrap, and columns that do not fit across the page continue in another table with numbered rows.
csv_to_document() {
    python3 -I - <<'END'
import collections, csv, io, itertools, re
from xml.sax.saxutils import escape

CHARACTER_MM, PADDING_MM, MAX_COLUMN_CHARACTERS = 2, 3, 36
PORTRAIT_MM, LANDSCAPE_MM, MARGIN_MM = 210, 297, 12
csv.field_size_limit(1 << 30)


def parse(text, separator):
    return filter(None, csv.reader(io.StringIO(text, newline=""), delimiter=separator))


def rate_separator(text, separator):
    """Counts the rows that have the usual number of cells. In a tie, a comma loses: it may be a decimal comma."""
    rows = list(itertools.islice(parse(text[:100_000], separator), 100))
    lengths = collections.Counter(len(row) for row in rows if len(row) > 1)
    return max(lengths.values(), default=0), separator != ",", max(lengths, default=0)


def read_rows(text):
    declared = re.match(r'"?sep=(.)"?\r?\n', text)  # Excel reads the separator from this line.
    if declared:
        return list(parse(text[declared.end():], declared[1]))
    separator = max("\t;,|", key=lambda candidate: rate_separator(text, candidate))
    return list(parse(text, separator))


def measure(column):
    longest = max(len(line) for cell in column for line in cell.split("\n"))
    return PADDING_MM + CHARACTER_MM * min(max(longest, 2), MAX_COLUMN_CHARACTERS)


def split_columns(columns, page_mm):
    if sum(map(measure, columns)) <= page_mm:
        return [columns]
    numbers = ["#", *map(str, range(1, len(columns[0])))]
    groups, free_mm = [], 0
    for column in columns:
        if measure(column) > free_mm:
            groups.append([numbers])
            free_mm = page_mm - measure(numbers)
        groups[-1].append(column)
        free_mm -= measure(column)
    return groups


def format_row(cells):
    texts = (escape(cell).replace("\n", "<text:line-break/>") for cell in cells)
    return "<table:table-row>" + "".join(
        f"<table:table-cell table:style-name='cell'><text:p text:style-name='text'>{text}</text:p></table:table-cell>"
        for text in texts) + "</table:table-row>"


def format_table(columns):
    header, *body = zip(*columns)
    return "<table:table table:style-name='table'>" + "".join(
        f"<table:table-column table:style-name='w{measure(column)}'/>" for column in columns
    ) + f"""<table:table-header-rows>{format_row(header)}</table:table-header-rows>
        {"".join(map(format_row, body))}</table:table>"""


with open("in", encoding="utf-8-sig", errors="replace") as file:
    rows = read_rows(re.sub("[\0-\x08\x0b-\x1f\ufffe\uffff]", "", file.read()))
columns = list(itertools.zip_longest(*rows, fillvalue=""))
is_wide = sum(map(measure, columns)) > PORTRAIT_MM - 2 * MARGIN_MM
width, height = (LANDSCAPE_MM, PORTRAIT_MM) if is_wide else (PORTRAIT_MM, LANDSCAPE_MM)
tables = "<text:p/>".join(map(format_table, split_columns(columns, width - 2 * MARGIN_MM)))
column_styles = "".join(
    f"""<style:style style:name='w{mm}' style:family='table-column'>
    <style:table-column-properties style:rel-column-width='{mm * 100}*'/></style:style>"""
    for mm in range(PADDING_MM, PADDING_MM + CHARACTER_MM * MAX_COLUMN_CHARACTERS + 1))
prefixes = dict(office="office", style="style", text="text", table="table", fo="xsl-fo-compatible")
namespaces = " ".join(f"xmlns:{key}='urn:oasis:names:tc:opendocument:xmlns:{prefixes[key]}:1.0'" for key in prefixes)
with open("in", "w", encoding="utf-8") as file:
    file.write(f"""<?xml version="1.0" encoding="UTF-8"?>
<office:document {namespaces} office:version="1.2" office:mimetype="application/vnd.oasis.opendocument.text">
<office:automatic-styles>{column_styles}
<style:style style:name='table' style:family='table'><style:table-properties table:align='margins'/></style:style>
<style:style style:name='cell' style:family='table-cell'>
<style:table-cell-properties fo:border='0.5pt solid #808080' fo:padding='0.8mm'/></style:style>
<style:style style:name='text' style:family='paragraph'><style:text-properties fo:font-family='DejaVu Sans'
fo:font-size='8pt' style:font-size-asian='8pt' style:font-size-complex='8pt'/></style:style>
<style:page-layout style:name='page'><style:page-layout-properties fo:page-width='{width}mm'
fo:page-height='{height}mm' fo:margin='{MARGIN_MM}mm'/></style:page-layout></office:automatic-styles>
<office:master-styles><style:master-page style:name='Standard' style:page-layout-name='page'/></office:master-styles>
<office:body><office:text>{tables}</office:text></office:body></office:document>""")
END
}

convert() {
    # Numbers and dates without a locale of their own follow the organisation's language. Our English is British.
    local locale=en-GB
    if [[ $4 != en && $4 =~ ^[a-z]{2,3}(-[A-Za-z0-9]+)*$ ]]; then locale=$4; fi
    case $1 in
        pdf) mv in out.pdf ;;
        webp | gif) photo "$2" ;;
        heic) heic "$2" ;;
        tiff) tiff "$2" ;;
        docx) office 'MS Word 2007 XML' ;;
        doc) office 'MS Word 97' ;;
        csv) csv_to_document && office 'OpenDocument Text Flat XML' ;;
        xls) office 'MS Excel 97' ;;
        ppt) office 'MS PowerPoint 97' ;;
        odt) office writer8 ;;
        rtf) office 'Rich Text Format' ;;
        txt) office 'Text (encoded):UTF8' ;;
        xlsx) office 'Calc MS Excel 2007 XML' ;;
        ods) office calc8 ;;
        pptx) use_formula_pictures; office 'Impress MS PowerPoint 2007 XML' ;;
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
    local format bytes layout colors language conversion
    read -r -t 30 format bytes layout colors language || return 0
    mkdir $work && cd $work || return
    if [ "$format" = list ]; then
        list >out.pdf
    else
        timeout 60 head -c "$bytes" >in || return
        env -i PATH=/usr/bin:/bin HOME=$work TMPDIR=$work LC_ALL=C.UTF-8 VIPS_BLOCK_UNTRUSTED=1 VIPS_CONCURRENCY=2 \
            MALLOC_ARENA_MAX=2 MAX_CONCURRENCY=2 timeout -s KILL $seconds \
            prlimit --as=$memory --fsize=$file_bytes --core=0 --nproc=$((processes - 8)) \
            bash "$self" --convert "$format" "$layout" "$colors" "$language" </dev/null >/dev/null 2>&1 &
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
