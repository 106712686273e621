namespace Actors.Api.Tallying.Sources;

/// <summary>What the sign-up form offers.</summary>
/// <param name="Menu">Null in an event without sessions.</param>
/// <param name="OwnerPath">The emailed link behind which the form is shown, or null on the public page.</param>
public sealed record SignUpFormView(
    SignUpPlaces Places,
    bool CanSendMail,
    SessionMenu? Menu = null,
    string? OwnerPath = null
)
{
    public bool IsFull => Menu is null && Places.Types.DefaultIfEmpty(Places.Total).All(count => count.Free == 0);
}
