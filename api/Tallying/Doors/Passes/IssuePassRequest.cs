namespace Actors.Api.Tallying.Doors;

/// <summary>A person who gets a pass at the desk.</summary>
/// <param name="RequestId">A random UUID that makes the request idempotent.</param>
/// <param name="Type">The ID of one of the campaign's ticket types.</param>
/// <param name="Email">The address to which the pass is sent, or null to send nothing.</param>
/// <param name="Sessions">Whether a pass is for <c>every</c> session or for <c>any</c>, or null to leave that open.</param>
public sealed record IssuePassRequest(
    [property: Required] Guid? RequestId,
    [property: Required] string Name,
    [property: Required] string Type,
    string? Email = null,
    string? Sessions = null
)
{
    internal TicketEdit ToDetails(EntryRules rules)
    {
        ProblemException.ThrowIfInvalid(this);
        if (!TextRules.IsValidName(Name))
        {
            throw ProblemException.ForField(
                "name",
                Translatable("Enter one line of at most {max} characters.", TextRules.MaxNameLength)
            );
        }

        var email = Email?.Trim() ?? "";
        if (email.Length > 0 && !MailAddresses.IsValid(email))
        {
            throw ProblemException.ForField("email", Translatable("The email address is not valid. Correct it."));
        }

        if (rules.FindType(Type) is null)
        {
            throw ProblemException.ForField(
                "type",
                Translatable("This ticket type no longer exists. Choose another one.")
            );
        }

        // An address can include a display name, which would be free text in the email.
        return new TicketEdit(
            Type,
            Name: Name.Trim(),
            Email: email.Length > 0 ? MailAddresses.Parse(email).Address : "",
            Scope: CertificateRequest.ParseSession(sessionId: null, Sessions).Scope
        );
    }
}
