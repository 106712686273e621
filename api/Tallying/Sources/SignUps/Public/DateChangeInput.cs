namespace Actors.Api.Tallying.Sources;

/// <summary>What the owner of an address has chosen in the form that changes a date, valid or not.</summary>
/// <param name="Party">The address's tickets for the current session.</param>
/// <param name="To">The ID of the new session, or null if none is chosen.</param>
public sealed record DateChangeInput(IReadOnlyList<IssuedTicket> Party, IReadOnlyList<IssuedTicket> Selected, Guid? To)
{
    public PublicFormError? FindError(Language language) =>
        this switch
        {
            { Selected.Count: 0 } => new(Field: null, language.L("Select at least one ticket.")),
            { To: null } => new("session", language.L("Choose when you want to come.")),
            _ => null,
        };
}
