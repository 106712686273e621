namespace Actors.Api.Operations;

/// <summary>Finds the console page that deals with a finding.</summary>
internal sealed class FindingLinks(IEnumerable<FindingLink> links)
{
    /// <summary>Returns the text of a link to the finding's detail, or null if the detail is not a page.</summary>
    public LocalizableText? FindLabel(Finding finding) =>
        finding.Detail is ['/', ..] ? links.FirstOrDefault(link => link.Subject == finding.Subject)?.Label : null;
}

/// <summary>Declares that the details of findings with this subject are paths of console pages.</summary>
public sealed record FindingLink(string Subject, LocalizableText Label);
