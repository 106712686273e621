using System.Text.RegularExpressions;

namespace Actors.Api.Printing;

/// <summary>Searches the operators of one PDF content stream (ISO 32000-1, annex A) for one that marks paper.</summary>
/// <remarks>
/// A blank page is rarely empty. Word writes a space on it, browsers fill it with white, and most programs set up a
/// clipping path and a graphics state. A scan that has lost its image may still have invisible, recognized text.
/// </remarks>
internal sealed partial class PdfOperatorScanner
{
    /// <summary>No operator that is evaluated here has more numeric operands.</summary>
    private const int MaxNumbers = 6;

    // Text rendering modes (ISO 32000-1, 9.3.6).
    private const int FillText = 0;
    private const int InvisibleText = 3;
    private const int ClipText = 7;

    private readonly HashSet<string> _objectNames = new(StringComparer.Ordinal);
    private readonly Stack<(bool FillsWithWhite, int TextMode)> _savedStates = new();
    private readonly List<double> _numbers = [];
    private string _lastName = "";
    private bool _hasText;
    private bool _hasPath;
    private bool _fillsWithWhite;
    private int _textMode;

    /// <summary>The names of the images and forms that were placed before the search ended.</summary>
    public IReadOnlyCollection<string> ObjectNames => _objectNames;

    private bool HidesText => _textMode is InvisibleText or ClipText || (_textMode is FillText && _fillsWithWhite);

    /// <summary>Returns whether the content draws something itself, not counting <see cref="ObjectNames"/>.</summary>
    public bool FindMark(string content)
    {
        for (var match = Token().Match(content); match.Success; match = match.NextMatch())
        {
            if (TryReadOperand(match.Value))
            {
                continue;
            }

            if (LeavesMark(match.Value))
            {
                return true;
            }

            UpdateState(match.Value);
            _numbers.Clear();
            _hasText = false;
        }

        return false;
    }

    [GeneratedRegex(
        @"%[^\r\n]*|\((?>(?:\\.|[^\\)]+)*)\)?|<[0-9A-Fa-f\s]*>|/[^\s/\[\]()<>%]*|[^\s/\[\]()<>%]+",
        RegexOptions.Singleline,
        matchTimeoutMilliseconds: 30_000
    )]
    private static partial Regex Token();

    /// <summary>Matches a string of spaces. In a TrueType font, the space is usually glyph 3.</summary>
    [GeneratedRegex(
        @"^(?:\((?:\s|\\040|\\r|\\n|\x00[\x03 ]|\\000\\003)*\)|<(?:\s|20|0020|0003)*>)$",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex BlankString();

    private bool TryReadOperand(string token)
    {
        switch (token[0])
        {
            case '%':
                return true;
            case '/':
                _lastName = token[1..];
                return true;
            case '(' or '<':
                _hasText |= !BlankString().IsMatch(token);
                return true;
        }

        if (!double.TryParse(token, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return false;
        }

        if (_numbers.Count < MaxNumbers)
        {
            _numbers.Add(number);
        }

        return true;
    }

    private bool LeavesMark(string name) =>
        name switch
        {
            "Tj" or "TJ" or "'" or "\"" => _hasText && !HidesText,
            "f" or "F" or "f*" => _hasPath && !_fillsWithWhite,
            "S" or "s" or "B" or "B*" or "b" or "b*" => _hasPath,
            "sh" or "BI" => true,
            _ => false,
        };

    private void UpdateState(string name)
    {
        switch (name)
        {
            case "re" or "l" or "c" or "v" or "y":
                _hasPath |= _numbers.Count > 0;
                break;
            case "n" or "f" or "F" or "f*":
                _hasPath = false;
                break;
            case "g" or "rg":
                _fillsWithWhite = _numbers.TrueForAll(level => level >= 1);
                break;
            case "k":
                _fillsWithWhite = _numbers.TrueForAll(ink => ink <= 0);
                break;
            case "cs" or "sc" or "scn":
                // A single component may be the amount of a spot colour, so only three are known to mean white.
                _fillsWithWhite = _numbers is [>= 1, >= 1, >= 1];
                break;
            case "Tr" when _numbers is [var mode]:
                _textMode = (int)mode;
                break;
            case "q":
                _savedStates.Push((_fillsWithWhite, _textMode));
                break;
            case "Q":
                (_fillsWithWhite, _textMode) = _savedStates.TryPop(out var saved) ? saved : (false, FillText);
                break;
            case "Do":
                _objectNames.Add(_lastName);
                break;
        }
    }
}
