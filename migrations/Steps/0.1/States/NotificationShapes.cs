using static Actors.Migrations.FirstFormat.Shape;

namespace Actors.Migrations.FirstFormat;

/// <summary>The states of users, with their devices, and of the push statistics.</summary>
internal static class NotificationShapes
{
    private static readonly Shape s_preferences = Record(
        ("MutedOrigins", ListOf(Text)),
        ("Quiet", Record(("From", Number), ("To", Number), ("TimeZone", Text)).OrNull)
    );

    private static readonly Shape s_device = Record(
        ("Id", Text),
        ("Subscription", Record(("Endpoint", Text), ("P256dh", Bytes), ("Auth", Bytes), ("Expires", Time.OrNull))),
        ("Label", Text),
        ("Name", Text.OrNull),
        ("Created", Time),
        ("IsOff", Flag),
        ("Preferences", s_preferences.OrNull),
        ("Strikes", Number),
        ("LastStatus", Number.OrNull),
        ("LastStrike", Time.OrNull)
    );

    private static readonly Shape s_answers = Record(
        ("Service", Text),
        ("Hour", Time),
        ("Status", Number),
        ("Count", Number),
        ("Took", Duration),
        ("Longest", Duration)
    );

    public static Shape User { get; } = Record(("Devices", ListOf(s_device)), ("Preferences", s_preferences.OrNull));

    public static Shape Statistics { get; } = Record(("Answers", ListOf(s_answers)));
}
