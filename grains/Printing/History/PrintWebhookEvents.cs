using Actors.Outbox;
using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>Creates the webhook event that announces a printed file.</summary>
internal static class PrintWebhookEvents
{
    public static WebhookEvent FromPrint(PrintLogEntry print)
    {
        var data = new
        {
            print.Terminal,
            Member = print.Member == GuestAccount.Id ? null : print.Member,
            print.Sheets,
        };
        return WebhookEvent.Create(WebhookEventTypes.Printed, $"{print.Id}", print.At, data);
    }
}
