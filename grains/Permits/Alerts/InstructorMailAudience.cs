namespace Actors.Permits;

/// <summary>The instructors who have an alert to do, and which of them get the morning email.</summary>
/// <param name="Domains">The domains, with their subdomains, and the single addresses to which it may go.</param>
public sealed record InstructorMailAudience(IReadOnlyList<string> Instructors, IReadOnlyList<string> Domains)
{
    /// <summary>The instructors whom <see cref="StaffRecipients"/> keeps the email from.</summary>
    public IReadOnlyList<string> Leavers { get; init; } = [];

    public IReadOnlyList<string> ListRecipients() =>
        [.. Instructors.Except(Leavers, StringComparer.Ordinal).Where(address => MayEmail(address, Domains))];

    public IReadOnlyList<string> ListOutsiders() => [.. Instructors.Where(address => !MayEmail(address, Domains))];

    /// <summary>The addresses come from the source, so only those that the office has vouched for are used.</summary>
    internal static bool MayEmail(string address, IReadOnlyList<string> domains) =>
        MailAddresses.IsValid(address) && NamesNoOtherHost(address) && MessageSenders.IsInDomains(address, domains);

    /// <summary>Some mail servers forward <c>eve%host@domain</c>, <c>host!eve@domain</c> or an encoded address.</summary>
    private static bool NamesNoOtherHost(string address) =>
        address.All(c => char.IsLetterOrDigit(c) || c is '@' or '.' or '-' or '_' or '+' or '\'');
}
