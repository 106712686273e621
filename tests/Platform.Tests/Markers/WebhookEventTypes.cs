namespace Actors.ApiKit;

/// <summary>The webhook event types as docs/how-to/webhooks.md publishes them.</summary>
public static class WebhookEventTypes
{
    /// <summary>A certificate was admitted for the first time.</summary>
    public const string FirstEntry = "tally.first_entry";

    /// <summary>An entry was admitted although it should have been refused, typically by an offline reader.</summary>
    public const string Conflict = "tally.conflict";

    /// <summary>A file was printed.</summary>
    public const string Printed = "print.printed";

    /// <summary>A meeting's conference ended.</summary>
    public const string MeetingEnded = "meeting.ended";

    /// <summary>A meeting is over and has an outcome.</summary>
    public const string MeetingOutcome = "meeting.outcome";

    /// <summary>A guest cannot come to a meeting.</summary>
    public const string MeetingDeclined = "meeting.declined";

    /// <summary>A guest who had declined can come after all.</summary>
    public const string MeetingDeclineWithdrawn = "meeting.decline_withdrawn";

    /// <summary>The delivery of a notification to a device failed permanently.</summary>
    public const string MessageFailed = "message.failed";

    /// <summary>A notification reached no device of its user.</summary>
    public const string MessageUnreached = "message.unreached";

    /// <summary>An alert was opened for a dossier.</summary>
    public const string AlertOpened = "alert.opened";

    /// <summary>The event types of all modules.</summary>
    public static ImmutableArray<string> All { get; } =
    [.. PersonalDataCatalog.Modules.SelectMany(module => module.WebhookEvents)];
}
