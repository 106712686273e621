using static Actors.Migrations.FirstFormat.Shape;

namespace Actors.Migrations.FirstFormat;

/// <summary>The state of a schedule. Everything else of permits was JSON in tables.</summary>
internal static class PermitShapes
{
    public static Shape Schedule { get; } =
        Record(
            ("Cron", Text.OrNull),
            ("Next", Time.OrNull),
            ("Run", Uuid.OrNull),
            ("Started", Time.OrNull),
            ("LastSuccess", Time.OrNull),
            ("Failures", Number)
        );
}
