namespace Actors.Tallying;

/// <summary>The validity of one certificate or reader. Null means no limit.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.own-validity")]
public sealed record OwnValidity(DateTimeOffset? Start, DateTimeOffset? End)
{
    public static OwnValidity From(TimeWindow window) =>
        new(
            window.From == DateTimeOffset.MinValue ? null : window.From,
            window.Until == DateTimeOffset.MaxValue ? null : window.Until
        );

    public TimeWindow ToWindow() => new(Start ?? DateTimeOffset.MinValue, End ?? DateTimeOffset.MaxValue);
}
