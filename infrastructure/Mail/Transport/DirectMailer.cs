using Actors.Http;

namespace Actors.Mail;

/// <summary>Sends one email from this process, without the queue. It needs neither the database nor a silo.</summary>
public sealed class DirectMailer(MailIdentity identity, OutboundConnections outbound, TimeProvider time)
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <param name="server">It must have a host and a sender.</param>
    /// <param name="mail">An email with one recipient.</param>
    /// <exception cref="IOException">The connection or the sign-in failed.</exception>
    /// <exception cref="OperationCanceledException">The mail server did not respond in time.</exception>
    public async Task<SmtpResult> SendAsync(MailOptions server, OutgoingMail mail, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        using var session = new SmtpSession(server, new OAuthTokenCache(outbound, time), outbound)
        {
            HostName = identity.GetHostName(server),
        };
        var result = await session.SendAsync(
            identity.CreateMessage(mail, server, time.GetUtcNow()),
            MailAddresses.Parse(server.From!).Address,
            mail.To[0].Address,
            linked.Token
        );
        await session.QuitAsync(linked.Token);
        return result;
    }
}
