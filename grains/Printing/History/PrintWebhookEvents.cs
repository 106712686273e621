using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>Creates the webhook event that announces a printed file.</summary>
internal static class PrintWebhookEvents
{
    /// <summary>A file was printed.</summary>
    public const string EventType = "print.printed";

    public static WebhookEvent FromPrint(PrintRecord print)
    {
        var data = new
        {
            print.Terminal,
            Member = print.Member == GuestAccount.Id ? null : print.Member,
            print.Sheets,
        };
        return WebhookEvent.Create(EventType, $"{print.Id}", print.At, data);
    }
}
