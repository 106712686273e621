using System.Xml;

namespace Actors.Api.Importing;

/// <summary>
/// Finds struck-through values in the XML of an XLSX file. It must see the styles and the shared strings before the
/// worksheets.
/// </summary>
internal sealed class StruckTextFinder
{
    private readonly HashSet<int> _struckFonts = [];
    private readonly HashSet<int> _struckStyles = [];
    private readonly HashSet<int> _struckStrings = [];

    /// <summary>The name of the current child of the root element, such as "fonts" or "sheetData".</summary>
    private string _section = "";
    private int _font = -1;
    private int _style = -1;
    private int _sharedString = -1;
    private bool _isCellStruck;
    private bool _isCellShared;

    /// <summary>Takes note of the reader's current node, and returns whether it is part of a struck value.</summary>
    public bool IsStruckValue(XmlReader xml)
    {
        if (xml.NodeType == XmlNodeType.Text && _section == "sheetData")
        {
            return _isCellStruck || (_isCellShared && _struckStrings.Contains(ParseIndex(xml.Value)));
        }

        if (xml.NodeType == XmlNodeType.Element)
        {
            _section = xml.Depth == 1 ? xml.LocalName : _section;
            InspectElement(xml);
        }

        return false;
    }

    private static int ParseIndex(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var index) ? index : -1;

    private static bool IsOn(XmlReader xml) => xml.GetAttribute("val") is not ("0" or "false");

    private void InspectElement(XmlReader xml)
    {
        switch (_section, xml.LocalName)
        {
            case ("fonts", "font"):
                _font++;
                break;
            case ("fonts", "strike") when IsOn(xml):
                _struckFonts.Add(_font);
                break;
            case ("cellXfs", "xf"):
                _style++;
                if (_struckFonts.Contains(ParseIndex(xml.GetAttribute("fontId"))))
                {
                    _struckStyles.Add(_style);
                }

                break;
            case ("si", "si"):
                _sharedString++;
                break;
            case ("si", "strike") when IsOn(xml):
                _struckStrings.Add(_sharedString);
                break;
            case ("sheetData", "c"):
                _isCellStruck = _struckStyles.Contains(ParseIndex(xml.GetAttribute("s")));
                _isCellShared = xml.GetAttribute("t") == "s";
                break;
            case ("sheetData", "strike") when IsOn(xml):
                _isCellStruck = true;
                break;
        }
    }
}
