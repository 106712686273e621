using Actors.Api.Webhooks;
using Actors.Webhooks;

namespace Actors.Api.StaffConsole.Webhooks;

/// <summary>The texts that the webhook pages share.</summary>
internal static class WebhookTexts
{
    public static string GetEventName(this ConsoleState state, string type) =>
        type switch
        {
            WebhookEventTypes.FirstEntry => state.L("First entry", "Première entrée"),
            WebhookEventTypes.Conflict => state.L("Conflict between scans", "Conflit entre scans"),
            WebhookEventTypes.Printed => state.L("File printed", "Fichier imprimé"),
            WebhookEventTypes.MeetingEnded => state.L("Meeting ended", "Réunion terminée"),
            WebhookEventTypes.MessageFailed => state.L("Message failed", "Message non remis"),
            WebhookEventTypes.AlertOpened => state.L("Alert opened", "Alerte ouverte"),
            _ => "Test",
        };

    public static (string Tone, string Text) DescribeStatus(this ConsoleState state, WebhookInfo hook) =>
        hook switch
        {
            { Enabled: true, Failures: 0 } => ("good", state.L("on", "activé")),
            { Enabled: true } => ("warn", state.L("failing", "en échec")),
            { Failures: 0 } => ("", state.L("off", "désactivé")),
            _ => ("bad", state.L("off after failures", "désactivé après échecs")),
        };

    public static string GetSecretHint(this ConsoleState state) =>
        state.L(
            "The receiver verifies our signatures with this secret (Standard Webhooks). Copy it now: it is not shown again.",
            "Le destinataire vérifie nos signatures avec ce secret (Standard Webhooks). Copiez-le maintenant : il ne sera plus affiché."
        );
}
