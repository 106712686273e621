namespace Actors.Tallying;

/// <summary>When sign-up opens and closes, as in <see cref="SignUpSettings"/>.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.sign-up-times")]
public sealed record SignUpTimes(DateTimeOffset? OpensAt, DateTimeOffset? ClosesAt)
{
    /// <summary>Sets the times. If a shift has left no time between them, only the closing time is kept.</summary>
    public SignUpSettings ApplyTo(SignUpSettings settings) =>
        settings with
        {
            OpensAt = ClosesAt <= OpensAt ? null : OpensAt,
            ClosesAt = ClosesAt,
        };
}
