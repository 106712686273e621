namespace Actors.Mail;

/// <summary>One of the <see cref="MailConnections"/>.</summary>
internal sealed class MailConnection(int slot, SmtpSession session)
{
    /// <summary>Its position, from 0. A later one is used only while the earlier ones are busy.</summary>
    public int Slot => slot;

    public SmtpSession Session => session;

    /// <summary>Whether an email is being sent on it.</summary>
    public bool IsBusy { get; set; }

    public long LastUsedTimestamp { get; set; }

    /// <summary>Whether the mail server turned it away although it is not the first, which is no outage.</summary>
    public bool IsOneTooMany => Slot > 0 && Session.HasConnectFailed;
}
