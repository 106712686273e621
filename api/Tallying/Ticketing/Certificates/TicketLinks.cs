namespace Actors.Api.Tallying.Ticketing;

/// <summary>The URLs at which an attendee gets a ticket. They contain its key, so they are secret.</summary>
/// <param name="Site">The base URL without a trailing slash, or an empty string for relative URLs.</param>
/// <param name="Certificate">The certificate's UUID, or <see cref="Guid.Empty"/> for a sample ticket.</param>
public sealed record TicketLinks(string Site, string Campaign, Guid Certificate, string Key)
{
    /// <summary>The path segment that stands for the UUID in the URLs of a sample ticket.</summary>
    public const string SampleSegment = "sample";

    /// <summary>The language in which the links open, or null to leave the choice to the browser.</summary>
    public Language? Language { get; init; }

    public string Page => Create("");

    public string Pdf => Create("/ticket.pdf");

    public string Attestation => Create("/attendance.pdf");

    public string Naming => Create("/name");

    public string Calendar => Create("/event.ics");

    public string Cancellation => Create("/cancel");

    public string Wallet => Create("/ticket.pkpass");

    /// <summary>The absolute URL of the site's privacy notice, or null if the site's URL is unknown.</summary>
    public string? Privacy => Site.Length == 0 ? null : $"{Site}/privacy";

    private string Create(string file)
    {
        var ticket = Certificate == Guid.Empty ? SampleSegment : Certificate.ToString();
        var url = $"{Site}/ticket/{Campaign}/{ticket}{file}?key={Key}";
        return Language is null ? url : $"{url}&language={Language.Code}";
    }
}
