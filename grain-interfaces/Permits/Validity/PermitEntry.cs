namespace Actors.Permits;

/// <summary>The values of a permit that staff enter or import.</summary>
/// <param name="FirstName">The holder's first name, or an empty string.</param>
/// <param name="Starts">The first valid day.</param>
/// <param name="Ends">The last valid day, or <see cref="PermitTerm.NoEnd"/>.</param>
/// <param name="Purpose">What the permit allows, or null. The public check shows it.</param>
/// <param name="Siret">The employer's SIRET, or null. The public check shows it.</param>
/// <param name="Reference">The office's own identifier, or null. The check never shows it.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.entry")]
public sealed record PermitEntry(
    string FirstName,
    string LastName,
    DateOnly? BirthDate,
    DateOnly Starts,
    DateOnly Ends,
    string? Purpose = null,
    string? Siret = null,
    string? Reference = null
)
{
    /// <summary>The holder's address for reminders, or null. The check never shows it.</summary>
    [Id(20)]
    public string? Email { get; init; }

    /// <summary>The code of the language of the holder's sheet and reminders, or null for the default.</summary>
    [Id(21)]
    public string? Locale { get; init; }

    /// <summary>The values of the office's own details, or null.</summary>
    [Id(30)]
    public PermitDetails? Details { get; init; }

    /// <summary>The ID of the permit's kind, or null.</summary>
    [Id(31)]
    public string? Kind { get; init; }
}
