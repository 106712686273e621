using Actors.Api.Webhooks;
using Actors.Outbox;
using Actors.Webhooks;

namespace Actors.Api.StaffConsole.Webhooks;

/// <summary>The texts that the webhook pages share.</summary>
internal static class WebhookTexts
{
    public static string GetEventName(this ConsoleState state, string type) =>
        type switch
        {
            WebhookEventTypes.FirstEntry => state.L("First check-in"),
            WebhookEventTypes.Conflict => state.L("Check-in conflict"),
            WebhookEventTypes.Printed => state.L("File printed"),
            WebhookEventTypes.MeetingEnded => state.L("Meeting ended"),
            WebhookEventTypes.MessageFailed => state.L("Message failed"),
            WebhookEventTypes.AlertOpened => state.L("Alert opened"),
            WebhookEvent.TestType => state.PageLanguage.P("webhook event", "Test"),
            _ => type,
        };

    public static (string Tone, string Text) DescribeStatus(this ConsoleState state, WebhookInfo hook) =>
        hook switch
        {
            { Enabled: true, Failures: 0 } => ("good", state.PageLanguage.P("webhook", "Active")),
            { Enabled: true } => ("warn", state.PageLanguage.P("webhook", "Failing")),
            { Failures: 0 } => ("", state.PageLanguage.P("webhook", "Disabled")),
            _ => ("bad", state.PageLanguage.P("webhook", "Disabled after failures")),
        };

    public static string GetSecretHint(this ConsoleState state) =>
        state.L(
            "The receiver verifies our signatures with this secret (Standard Webhooks). "
                + "Copy it now: it is not shown again."
        );
}
