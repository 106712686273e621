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
for type in png webp heic gif; do vips copy photo.v "$here/photo.$type[strip]"; done
vips rot photo.v side.jpg[strip] d270
{ head -c 2 side.jpg; printf '\xff\xe1\0\x22Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0'; tail -c +3 side.jpg; } >"$here/photo.jpg"
vips copy photo.v "$here/photo.tiff[strip,compression=deflate]"

# A fax of three pages, each with a circle. Its pixels are twice as high as they are wide.
/usr/bin/python3 - "$here/fax.tiff" <<'END'
import sys
from PIL import Image, ImageDraw
pages = [Image.new("1", (1728, 1143), 1) for _ in range(3)]
for number, page in enumerate(pages):
    ImageDraw.Draw(page).ellipse((200, 100 + 300 * number, 812, 394 + 300 * number), fill=0)
pages[0].save(sys.argv[1], save_all=True, append_images=pages[1:], compression="group4", dpi=(204, 98))
END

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

# A formula, a chart and a drawing, in a text.
object() { echo "<draw:frame text:anchor-type='as-char' svg:x='2cm' svg:y='$1' svg:width='$2' svg:height='$3'><draw:object>$4</draw:object></draw:frame>"; }
formula=$(object 1cm 3cm 1.5cm '<math xmlns="http://www.w3.org/1998/Math/MathML"><mfrac><mn>4711</mn><msqrt><mi>x</mi></msqrt></mfrac></math>')
bar() { echo "<table:table-row><table:table-cell office:value-type='string'><text:p>$1</text:p></table:table-cell><table:table-cell office:value-type='float' office:value='$2'/></table:table-row>"; }
chart=$(object 4cm 10cm 6cm "<office:document office:version='1.2' office:mimetype='application/vnd.oasis.opendocument.chart' xmlns:chart='urn:oasis:names:tc:opendocument:xmlns:chart:1.0'>
    <office:body><office:chart><chart:chart svg:width='10cm' svg:height='6cm' chart:class='chart:bar'><chart:title><text:p>Chart</text:p></chart:title>
    <chart:plot-area><chart:axis chart:dimension='x'/><chart:axis chart:dimension='y'/><chart:series chart:values-cell-range-address='local-table.\$B\$2:.\$B\$3' chart:class='chart:bar'/></chart:plot-area>
    <table:table table:name='local-table'><table:table-header-columns><table:table-column/></table:table-header-columns><table:table-columns><table:table-column/></table:table-columns>
    <table:table-header-rows>$(bar Item 0)</table:table-header-rows><table:table-rows>$(bar Paper 12; bar Toner 80)</table:table-rows></table:table></chart:chart></office:chart></office:body></office:document>")
drawing="<draw:ellipse text:anchor-type='as-char' svg:x='2cm' svg:y='11cm' svg:width='5cm' svg:height='3cm'><text:p>Drawing</text:p></draw:ellipse>"
flat text '' "<text:p>$formula</text:p><text:p>$chart</text:p><text:p>$drawing</text:p>" >objects.fodt

for job in letter.fodt:{odt,docx,doc,rtf} table.fods:{ods,xlsx,xls} slides.fodp:{odp,pptx,ppt} objects.fodt:{odt,docx}; do
    soffice "-env:UserInstallation=file://$PWD/profile" --headless --convert-to "${job#*:}" --outdir "$here" "${job%:*}" >/dev/null
done

# A slide with two formulas as PowerPoint saves them. The second shares its box with text, and photo.png stands for the
# picture of that box.
python3 - "$here" <<'END'
import sys, zipfile
formula = """<a14:m><m:oMath xmlns:m="http://schemas.openxmlformats.org/officeDocument/2006/math"><m:f>
    <m:num><m:r><m:t>4711</m:t></m:r></m:num><m:den><m:r><m:t>x</m:t></m:r></m:den></m:f></m:oMath></a14:m>"""
picture = '<a:blipFill><a:blip r:embed="rId99"/><a:stretch><a:fillRect/></a:stretch></a:blipFill>'
def box(y, content, fill=""):
    return f"""<p:sp><p:nvSpPr><p:cNvPr id="{y}" name=""/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr><p:spPr><a:xfrm><a:off x="7000000" y="{y}"/>
    <a:ext cx="1000000" cy="1000000"/></a:xfrm><a:prstGeom prst="rect"/>{fill}</p:spPr><p:txBody><a:bodyPr/><a:p>{content}</a:p></p:txBody></p:sp>"""
def choose(choice, fallback):
    return f"""<mc:AlternateContent><mc:Choice xmlns:a14="http://schemas.microsoft.com/office/drawing/2010/main" Requires="a14">{choice}</mc:Choice>
    <mc:Fallback>{fallback}</mc:Fallback></mc:AlternateContent>"""
boxes = choose(box(500000, formula), "") + choose(box(2500000, "<a:r><a:t>So </a:t></a:r>" + formula), box(2500000, "", picture))
link = '<Relationship Id="rId99" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/image" Target="../media/box.png"/>'
additions = {"ppt/slides/slide1.xml": (boxes, "</p:spTree>"), "ppt/slides/_rels/slide1.xml.rels": (link, "</Relationships>")}
with zipfile.ZipFile(f"{sys.argv[1]}/slides.pptx") as old, zipfile.ZipFile(f"{sys.argv[1]}/formulas.pptx", "w", zipfile.ZIP_DEFLATED) as new:
    for name in old.namelist():
        text, before = additions.get(name, ("", ""))
        new.writestr(name, old.read(name).replace(before.encode(), (text + before).encode()))
    new.write(f"{sys.argv[1]}/photo.png", "ppt/media/box.png")
END
soffice "-env:UserInstallation=file://$PWD/profile" --headless --convert-to odp --outdir "$here" "$here/formulas.pptx" >/dev/null

# Only a macro can save a file with a password. Excel and LibreOffice open workbooks with the default password without asking.
cat >profile/user/basic/Standard/Module1.xba <<'END'
<script:module xmlns:script="http://openoffice.org/2000/script" script:name="Module1" script:language="StarBasic">
Sub Protect(source, target, filter, password)
    Dim load(0) As New com.sun.star.beans.PropertyValue, save(1) As New com.sun.star.beans.PropertyValue
    load(0).Name = "Hidden" : load(0).Value = True
    save(0).Name = "FilterName" : save(0).Value = filter
    save(1).Name = "Password" : save(1).Value = password
    If InStr(filter, "2007") > 0 Then
        Dim encryption(1) As New com.sun.star.beans.NamedValue
        encryption(0).Name = "OOXPassword" : encryption(0).Value = password
        encryption(1).Name = "CryptoType" : encryption(1).Value = "Standard"
        save(1).Name = "EncryptionData" : save(1).Value = encryption()
    End If
    document = StarDesktop.loadComponentFromURL(ConvertToURL(source), "_blank", 0, load())
    document.storeToURL(ConvertToURL(target), save())
    document.close(True)
End Sub
</script:module>
END
protect() { soffice "-env:UserInstallation=file://$PWD/profile" --headless "macro:///Standard.Module1.Protect($here/$1,$here/$2,$3,$4)"; }
protect letter.odt locked.odt writer8 secret
protect letter.odt locked.docx 'MS Word 2007 XML' secret
protect letter.odt locked.doc 'MS Word 97' secret
protect table.ods locked.xls 'MS Excel 97' secret
protect table.ods default-password.xls 'MS Excel 97' VelvetSweatshop
protect table.ods default-password.xlsx 'Calc MS Excel 2007 XML' VelvetSweatshop
for _ in {1..30}; do echo 'Dear Zoé, ████████████████████'; done >"$here/notes.txt"

mkdir -p "$here/expected"
for file in "$here"/{photo,letter,table,slides,notes}.* "$here/photo.jpg:fill"; do
    layout=${file#*:} file=${file%:*}
    name=$(basename "$file")
    if [ "$layout" = fill ]; then name+=.fill; else layout=fit; fi
    format=${file##*.}
    if [[ $format == @(jpg|png) ]]; then # Actors converts these itself, so img2pdf is an independent reference.
        [ "$layout" = fill ] && fit=(--fit fill) || fit=(--fit into --border 5mm)
        vips autorot "$file" upright.png[strip]
        img2pdf --pagesize A4 "${fit[@]}" upright.png
    else
        { echo "$format $(stat -c %s "$file") $layout color"; cat "$file"; } | bash "$here/../../api/Printing/convert.sh" --box | tail -n +2
    fi |
        pdftoppm -r 16 -singlefile -png - "$here/expected/$name"
done
