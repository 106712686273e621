namespace Actors.Tallying;

/// <summary>A completed sign-up form.</summary>
/// <param name="Id">A random UUID, which becomes the sign-up's ID and makes the command idempotent.</param>
/// <param name="Type">The ID of an offered ticket type, or null if the form has none.</param>
/// <param name="Answers">One for each question, in order. An empty string is no answer.</param>
/// <param name="Caller">The client's IPv4 address or IPv6 prefix. Only a keyed hash of it is stored.</param>
/// <param name="Language">The language of the form, for the emails.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.submit-sign-up")]
public sealed record SubmitSignUp(
    Guid Id,
    string Name,
    string Email,
    string? Type,
    int Places,
    ImmutableArray<string> Answers,
    string Caller,
    string? Language = null
)
{
    /// <summary>The chosen sessions, or none in an event without sessions. Each gets the same places.</summary>
    [Id(0)]
    public ImmutableArray<Guid> Sessions { get; init; } = [];

    /// <summary>The names for the second and later places. Further places are nameless.</summary>
    [Id(1)]
    public ImmutableArray<string> OtherNames { get; init; } = [];

    /// <summary>Whether the form was sent from behind an emailed link, so that it needs no email.</summary>
    [Id(2)]
    public bool IsFromOwner { get; init; }

    /// <summary>The indexes of the questions for which the form said that staff will see the answer.</summary>
    [Id(3)]
    public ImmutableArray<int> Disclosed { get; init; } = [];
}
