using Actors.Organisations;
using MimeKit;

namespace Actors.Mail;

/// <summary>Gives every email, calendar entry and SMTP connection the organisation's identity.</summary>
/// <remarks>It is applied when an email is sent, so that a corrected sender also reaches queued emails.</remarks>
public sealed class MailIdentity(OrganisationProvider organisations, MailLayout layout)
{
    private static readonly string[] s_privateSuffixes = ["local", "localhost", "localdomain", "internal", "lan"];

    public static MailParty? FindReplyAddress(OrganisationProfile organisation) =>
        organisation.ContactEmail is { } contact && MailAddresses.IsValid(contact)
            ? MailAddresses.Parse(contact)
            : null;

    /// <summary>Returns the sender or else the contact address, by default with the organisation's name.</summary>
    public MailParty? FindSender(MailOptions server)
    {
        var organisation = organisations.Current;
        var sender = server.From is null ? FindReplyAddress(organisation) : MailAddresses.Parse(server.From);
        return sender is { Name: null } && organisation.IsNamed ? sender with { Name = organisation.Name } : sender;
    }

    /// <summary>
    /// Returns the name for EHLO, which must be a full domain name or an IP address (RFC 5321, section 4.1.4). The
    /// machine's own name is seldom in the DNS, unlike the public address and the sender's domain.
    /// </summary>
    public string GetHostName(MailOptions server)
    {
        var site = organisations.Current.PublicUrl is { } url ? new Uri(url) : null;
        string?[] names = [site?.IdnHost.TrimEnd('.'), FindSender(server)?.Address.Split('@')[^1]];
        return names.OfType<string>().FirstOrDefault(IsPublicName) ?? "127.0.0.1";
    }

    /// <param name="server">The mail server, which must have a sender.</param>
    public MimeMessage CreateMessage(OutgoingMail mail, MailOptions server, DateTimeOffset now)
    {
        var sender = FindSender(server)!;
        var replyTo = mail.ReplyTo ?? FindReplyAddress(organisations.Current);

        // Spam filters penalise an email whose replies go to its own recipient.
        var isToSelf = mail.To.Any(to => to.Address.Equals(replyTo?.Address, StringComparison.OrdinalIgnoreCase));
        var complete = layout.Apply(mail) with
        {
            ReplyTo = isToSelf ? null : replyTo,
            Calendar = mail.Calendar?.WithOrganizer(sender),
        };
        return MailMessages.Create(complete, sender, now);
    }

    private static bool IsPublicName(string name) =>
        Uri.CheckHostName(name) is UriHostNameType.Dns
        && name.Split('.') is [_, .., var suffix]
        && !s_privateSuffixes.Contains(suffix, StringComparer.OrdinalIgnoreCase);
}
