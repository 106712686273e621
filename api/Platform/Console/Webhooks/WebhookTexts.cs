using Actors.Api.Webhooks;
using Actors.Webhooks;

namespace Actors.Api.StaffConsole.Webhooks;

/// <summary>The texts that the webhook pages share.</summary>
internal static class WebhookTexts
{
    public static string GetEventName(this ConsoleState state, IEnumerable<WebhookEventType> types, string name)
    {
        if (name is WebhookEvent.TestType)
        {
            return state.PageLanguage.P("webhook event", "Test");
        }

        var type = types.FirstOrDefault(known => known.Name == name);
        return type is null ? name : state.PageLanguage.Translate(type.Label);
    }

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
