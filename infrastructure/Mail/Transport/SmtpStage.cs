namespace Actors.Mail;

/// <summary>What an SMTP reply answers.</summary>
public enum SmtpStage
{
    Connection,
    Sender,
    Recipient,
    Content,
}
