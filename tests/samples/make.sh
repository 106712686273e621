#!/usr/bin/env bash
# Generates the sample files in this folder, and an image of each first page in expected/. Review the images before you
# commit them.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "$(mktemp -d)"

# A photo with the sky at the top. The JPEG is stored rotated, with an EXIF orientation tag.
cat >photo.svg <<'END'
<svg xmlns="http://www.w3.org/2000/svg" width="600" height="800"><rect width="600" height="800" fill="#6ab0e8"/><circle cx="140" cy="150" r="80" fill="#ffd23f"/>
<rect y="560" width="600" height="240" fill="#3f8f4a"/><rect x="280" y="420" width="220" height="190" fill="#f4ead5"/><path d="M250 425 390 290 530 425z" fill="#c0392b"/></svg>
END
vips flatten photo.svg photo.v
for type in png webp heic; do vips copy photo.v "$here/photo.$type[strip]"; done
vips rot photo.v side.jpg[strip] d270
{ head -c 2 side.jpg; printf '\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0'; tail -c +3 side.jpg; } >"$here/photo.jpg"

flat() { # flat <kind> <styles> <body>
    local name; printf '<?xml version="1.0"?><office:document office:version="1.2" office:mimetype="application/vnd.oasis.opendocument.%s"' "$1"
    for name in office style text table draw:drawing fo:xsl-fo-compatible svg:svg-compatible; do printf ' xmlns:%s="urn:oasis:names:tc:opendocument:xmlns:%s:1.0"' "${name%:*}" "${name#*:}"; done
    echo "><office:automatic-styles>$2</office:automatic-styles><office:body><office:$1>$3</office:$1></office:body></office:document>"
}
font='<style:text-properties fo:font-family="DejaVu Sans" fo:font-size="28pt"/>'
flat text "<style:style style:name='p' style:family='paragraph'><style:paragraph-properties fo:background-color='#6ab0e8'/>$font</style:style>" \
    "$(for line in 'Dear Zoé,' 'Привет!' '' 'Yours, Ada'; do echo "<text:p text:style-name='p'>$line</text:p>"; done)" >letter.fodt
cell() { echo "<table:table-cell table:style-name='$1' office:value-type='string'><text:p>$2</text:p></table:table-cell>"; }
flat spreadsheet "<style:style style:name='c' style:family='table-column'><style:table-column-properties style:column-width='8cm'/></style:style>$(for style in h:ffd23f b:f4ead5; do
        echo "<style:style style:name='${style%:*}' style:family='table-cell'><style:table-cell-properties fo:background-color='#${style#*:}' fo:border='1pt solid #000000'/>$font</style:style>"; done)" \
    "<table:table table:name='Costs'><table:table-column table:style-name='c' table:number-columns-repeated='2'/>$(for row in h:Item:Price b:Paper:12 b:Toner:80 b:Zoé:3 h:Sum:95; do
        IFS=: read -r style item price <<<"$row"; echo "<table:table-row>$(cell "$style" "$item")$(cell "$style" "$price")</table:table-row>"; done)</table:table>" >table.fods
flat presentation "<style:style style:name='g' style:family='graphic'><style:graphic-properties draw:fill='solid' draw:fill-color='#ffd23f'/>$font</style:style>" \
    "<draw:page><draw:rect draw:style-name='g' svg:x='2cm' svg:y='2cm' svg:width='14cm' svg:height='6cm'><text:p>Zoé speaks</text:p></draw:rect></draw:page>" >slides.fodp
for job in letter.fodt:{odt,docx,rtf} table.fods:{ods,xlsx} slides.fodp:{odp,pptx}; do
    soffice "-env:UserInstallation=file://$PWD/profile" --headless --convert-to "${job#*:}" --outdir "$here" "${job%:*}" >/dev/null
done
for _ in {1..30}; do echo 'Dear Zoé, ████████████████████'; done >"$here/notes.txt"

mkdir -p "$here/expected"
for file in "$here"/{photo,letter,table,slides,notes}.* "$here/photo.jpg:fill"; do
    layout=${file#*:} file=${file%:*}
    name=$(basename "$file")
    if [ "$layout" = fill ]; then name+=.fill; else layout=fit; fi
    format=${file##*.}
    { echo "${format/jpg/jpeg} $(stat -c %s "$file") $layout color"; cat "$file"; } | bash "$here/../../api/Printing/convert.sh" --box | tail -n +2 |
        pdftoppm -r 16 -singlefile -png - "$here/expected/$name"
done
