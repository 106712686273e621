namespace Actors.Api.Tallying.Mail;

/// <summary>Chooses the base URL for the links in an event's emails.</summary>
/// <remarks>
/// Without a public address, the only candidate is a request's Host header, which the caller can forge. It is stored
/// and receives the keys of later tickets, so it counts only if the caller manages the event with access that does not
/// expire.
/// </remarks>
internal sealed class EventSites(
    OrganisationProvider organisations,
    AccessExpiryService accessExpiry,
    TicketMailStore mails,
    SignUpPageStore signUpPages
)
{
    public static readonly Problem NoPublicAddress = new(
        "no_public_address",
        409,
        Translatable(
            "Ask an administrator to set the public address first. Your access cannot choose where links lead."
        )
    );

    /// <summary>Returns the caller's address if it counts, or else the event's, or an empty string.</summary>
    /// <param name="scope">The scope that lets the caller choose.</param>
    public async Task<string> ChooseAsync(Caller caller, string slug, string scope = TallyScopes.Write)
    {
        if (
            organisations.Current.PublicUrl is not null
            || await accessExpiry.HasPermanentScopeAsync(caller, scope, slug, CancellationToken.None)
        )
        {
            return caller.BaseUrl;
        }

        return await signUpPages.FindEventAsync(slug, CancellationToken.None) is { Site.Length: > 0 } page
            ? page.Site
            : (await mails.FindTemplateAsync(slug, CancellationToken.None))?.Site ?? "";
    }
}
