namespace Actors.Api.Tallying.Sources;

/// <summary>Replaces each oversized row of a CSV body with a row of one field.</summary>
internal sealed class CsvRowSizeFilter(Stream source) : RowSizeFilter(source)
{
    private bool _isQuoted;

    /// <summary>Whether a quotation mark here opens a field, or is the second of an escaped pair.</summary>
    private bool _mayOpenQuote = true;
    private int _lineBreaks;
    private int _lineBreaksInLastRow;

    protected override bool EndsRow(byte next)
    {
        var character = (char)next;
        if (_isQuoted)
        {
            _isQuoted = character != '"';
            _mayOpenQuote = true;
            _lineBreaks += character == '\n' ? 1 : 0;
            return false;
        }

        _isQuoted = character == '"' && _mayOpenQuote;
        _mayOpenQuote = character is ',' or ';' or '|' or '\t' or '\r' or '\n';
        if (character is not ('\r' or '\n'))
        {
            return false;
        }

        _lineBreaksInLastRow = _lineBreaks;
        _lineBreaks = 0;
        return true;
    }

    protected override string CreatePlaceholder(string terminator)
    {
        if (_isQuoted)
        {
            // The quotation mark was never closed, so the parser must report the body as malformed.
            return $"\"{Placeholder}";
        }

        // Keep the row's line breaks, so that the following rows keep their line numbers.
        var lineBreaks = terminator.Length == 0 ? 0 : Math.Min(_lineBreaksInLastRow, BatchRow.MaxBytes);
        return $"\"{Placeholder}{new string('\n', lineBreaks)}\"{terminator}";
    }
}
