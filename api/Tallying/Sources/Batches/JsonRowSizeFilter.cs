namespace Actors.Api.Tallying.Sources;

/// <summary>Replaces each oversized element of a JSON array with a string.</summary>
internal sealed class JsonRowSizeFilter(Stream source) : RowSizeFilter(source)
{
    private int _depth;
    private bool _isInString;
    private bool _isEscaped;

    protected override bool EndsRow(byte next)
    {
        var character = (char)next;
        if (_isInString)
        {
            _isInString = _isEscaped || character != '"';
            _isEscaped = !_isEscaped && character == '\\';
            return false;
        }

        switch (character)
        {
            case '"':
                _isInString = true;
                return false;
            case '[' or '{':
                _depth++;
                return _depth == 1;
            case ']' or '}':
                _depth--;
                return _depth == 0;
            default:
                return character == ',' && _depth == 1;
        }
    }

    protected override string CreatePlaceholder(string terminator) => $"\"{Placeholder}\"{terminator}";
}
