using Actors.Http;

namespace Actors.Mail;

/// <summary>Sends one email from this process, without the queue. It needs neither the database nor a silo.</summary>
/// <remarks>Its few emails do not count towards the limits. They use the reserve that mailings leave.</remarks>
public sealed class DirectMailer(
    MailIdentity identity,
    SharedConnectionSlot slot,
    OutboundConnections outbound,
    TimeProvider time
)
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
        using var message = identity.CreateMessage(mail, server, time.GetUtcNow());
        using var session = new SmtpSession(server, new OAuthTokenCache(outbound, time), outbound)
        {
            HostName = identity.GetHostName(server),
        };
        await slot.TakeAsync(linked.Token);
        try
        {
            var from = MailAddresses.Parse(server.From!).Address;
            return await session.SendAsync(message, from, mail.To[0].Address, linked.Token);
        }
        finally
        {
            await session.QuitAsync();
            await slot.ReleaseAsync();
        }
    }
}
