using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>Creates the webhook event that announces a printed file.</summary>
internal static class PrintWebhookEvents
{
    public static WebhookEventType<FinishedPrint> Printed { get; } = new("print.printed", Translatable("File printed"));

    public static WebhookEvent FromPrint(PrintRecord print)
    {
        var member = print.Member == GuestAccount.Id ? null : print.Member;
        return Printed.Create($"{print.Id}", print.At, new FinishedPrint(print.Terminal, member, print.Sheets));
    }
}
