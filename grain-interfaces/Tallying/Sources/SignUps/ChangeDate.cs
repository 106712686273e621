namespace Actors.Tallying;

/// <summary>A request to move some tickets of an address from one session to another, all or none.</summary>
/// <param name="SignUp">The sign-up whose link was used. The tickets can be from any sign-up of its address.</param>
/// <param name="Certificates">The tickets' current certificates.</param>
/// <param name="Language">The language of the page, for the email.</param>
/// <param name="Caller">The network that sent the request, as in <see cref="SubmitSignUp"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.change-date")]
public sealed record ChangeDate(
    Guid SignUp,
    ImmutableArray<Guid> Certificates,
    Guid From,
    Guid To,
    string? Language = null,
    string Caller = ""
);
