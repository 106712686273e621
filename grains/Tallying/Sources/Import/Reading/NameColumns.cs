using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>
/// Builds names from the name columns of a file. "Name" is the surname beside "Vorname", and "Nombre" is the given name
/// beside "Apellidos", so the values decide whether that column holds full names.
/// </summary>
public sealed class NameColumns
{
    private const int SampleRows = 50;

    private readonly int _nameColumn;
    private readonly int _givenColumn;
    private readonly int _surnameColumn;
    private readonly int _particleColumn;
    private readonly int _secondSurnameColumn;
    private readonly bool _hasFullNames;
    private readonly InvertedNames _inverted;

    public NameColumns(ImportTable table, QuestionList questions, EventTickets known)
    {
        _nameColumn = table.Columns[AttendeeFields.Name];
        _givenColumn = table.Columns[AttendeeFields.GivenName];
        _surnameColumn = table.Columns[AttendeeFields.Surname];
        _particleColumn = FindUnmappedColumn(table, "tussenvoegsel", "tussenvoegsels", "voorvoegsel");
        _secondSurnameColumn = FindUnmappedColumn(table, "segundo apellido", "apellido materno", "apellido 2");
        int[] mapped = [.. new[] { _nameColumn, _givenColumn, _surnameColumn }.Where(column => column > 0)];
        _inverted = new InvertedNames(table, mapped is [var only] ? only : 0, questions, known);
        var sample = table
            .Rows.Select(row => (Name: row[_nameColumn], Given: row[_givenColumn], Surname: row[_surnameColumn]))
            .Where(row => row.Name.Length > 0 && row.Given.Length + row.Surname.Length > 0)
            .Take(SampleRows)
            .ToList();
        var fullCount = sample.Count(row =>
            PersonName.HasPart(row.Name, row.Given) && PersonName.HasPart(row.Name, row.Surname)
        );
        _hasFullNames = sample.Count == 0 || fullCount * 2 > sample.Count;
        if (_hasFullNames)
        {
            return;
        }

        if (_surnameColumn == 0)
        {
            _surnameColumn = _nameColumn;
        }
        else if (_givenColumn == 0)
        {
            _givenColumn = _nameColumn;
        }
    }

    /// <summary>Returns a row's name. Its parts are empty unless both are known and make up the full name.</summary>
    /// <param name="readCell">Returns the row's cell in a column.</param>
    public PersonName Read(Func<int, string> readCell)
    {
        var given = readCell(_givenColumn);
        var surname = ReadSurname(readCell);
        var full = _hasFullNames ? readCell(_nameColumn) : "";
        if (full.Length == 0)
        {
            full = Join(given, surname);
        }
        else if (surname.Length == 0)
        {
            surname = RemovePart(full, given);
        }
        else if (given.Length == 0)
        {
            given = RemovePart(full, surname);
        }

        var hasParts = given.Length > 0 && surname.Length > 0 && PersonName.MakeUp(full, given, surname);
        return hasParts ? new PersonName(given, surname, full) : _inverted.Find(full) ?? new PersonName("", "", full);
    }

    /// <summary>Describes the columns that are read as another part of the name than their field says.</summary>
    public IReadOnlyDictionary<int, LocalizableText> DescribeReadings()
    {
        var readings = new Dictionary<int, LocalizableText>();
        if (_surnameColumn > 0)
        {
            readings[_particleColumn] = Translatable("Part of the last name");
            readings[_secondSurnameColumn] = Translatable("Part of the last name");
        }

        if (_nameColumn == _surnameColumn)
        {
            readings[_nameColumn] = Translatable("Read as the last name");
        }
        else if (_nameColumn == _givenColumn)
        {
            readings[_nameColumn] = Translatable("Read as the first name");
        }
        else if (!_hasFullNames)
        {
            readings[_nameColumn] = Translatable("Not imported");
        }

        readings.Remove(0);
        return readings;
    }

    private static int FindUnmappedColumn(ImportTable table, params string[] headers) =>
        Enumerable
            .Range(1, table.Headers.Length)
            .Except(table.Columns.Values)
            .FirstOrDefault(column => Array.Exists(headers, name => NameKey.AreSame(name, table.Headers[column - 1])));

    /// <summary>Returns the surname with the parts that Dutch and Spanish files keep in other columns.</summary>
    private string ReadSurname(Func<int, string> readCell)
    {
        var surname = readCell(_surnameColumn);
        if (surname.Length == 0 || (_particleColumn == 0 && _secondSurnameColumn == 0))
        {
            return surname.Trim();
        }

        var particle = readCell(_particleColumn);
        var hasParticle = surname.StartsWith($"{particle} ", StringComparison.OrdinalIgnoreCase);
        return $"{(hasParticle ? "" : particle)} {surname} {readCell(_secondSurnameColumn)}".Trim();
    }

    private static string RemovePart(string full, string part)
    {
        if (part.Length > 0 && full.StartsWith(part, StringComparison.Ordinal))
        {
            return full[part.Length..].Trim(' ', ',');
        }

        var isAtEnd = part.Length > 0 && full.EndsWith(part, StringComparison.Ordinal);
        return isAtEnd ? full[..^part.Length].Trim(' ', ',') : "";
    }

    /// <remarks>
    /// Japanese attendees often type their surname into the first box of a form, whatever its label, so their names
    /// keep the file's order. A surname of one character leaves no such doubt.
    /// </remarks>
    private string Join(string given, string surname) =>
        _givenColumn < _surnameColumn && surname.Length > 1
            ? $"{given} {surname}".Trim()
            : PersonName.Join(given, surname);
}
