namespace Actors.Tallying;

/// <summary>What confirming a form would do for one of its sessions.</summary>
/// <param name="RepeatedPlaces">The places that are left out, because the mailbox already has them.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sign-up-outlook")]
public sealed record SignUpOutlook(Guid SignUp, ConfirmSignUpStatus Status, int RepeatedPlaces);
