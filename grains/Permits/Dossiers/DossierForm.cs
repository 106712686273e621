namespace Actors.Permits;

/// <summary>
/// Looks up the fields of an application form by label. Labels are normalized with <see cref="NameKey"/>. If a label
/// occurs twice, the first non-empty value is used.
/// </summary>
internal sealed class DossierForm
{
    private static readonly string[] s_dateFormats = ["yyyy-MM-dd", "d/M/yyyy"];

    private readonly Dictionary<string, string?> _values = [];
    private readonly DossierFaultCollector _faults;

    public DossierForm(LenientJsonValue fields, DossierFaultCollector faults)
    {
        _faults = faults;
        foreach (var field in fields.GetItems())
        {
            if (
                field["type_de_champ"]["libelle"].GetText() is { } label
                && field["value"].GetText()?.Trim() is { Length: > 0 } value
                && !_values.TryAdd(NameKey.From(label), value)
            )
            {
                faults.Add(DossierFault.DuplicateField, label);
            }
        }
    }

    /// <summary>Returns the field's value, or null if it is missing or empty.</summary>
    public string? GetText(string label) => _values.GetValueOrDefault(NameKey.From(label));

    public DateOnly? GetDate(string label, TimeZoneInfo zone)
    {
        // Some date fields contain a full timestamp.
        var text = GetText(label);
        if (
            Times.TryParse(text, zone, out var time)
            && time?.Year < 2200
            && zone.ToLocalTime(time.Value) is { TimeOfDay.Ticks: 0 } midnight
        )
        {
            // JavaScript serializes a date as midnight converted to UTC, which can fall on the previous day. For
            // example, 2 March in Paris arrives as 1 March, 23:00 UTC. Use the local date.
            return DateOnly.FromDateTime(midnight);
        }

        if (
            DateOnly.TryParseExact(text?.Split('T', ' ')[0], s_dateFormats, out var day)
            && day.Year is >= 1900 and < 2200
        )
        {
            return day;
        }

        if (text is not null)
        {
            _faults.Add(DossierFault.FieldNotADate, label, text);
        }

        return null;
    }
}
