namespace Actors.Tallying;

/// <summary>How long a pass lasts, in calendar months or in days. The other number is zero.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.pass-period")]
public sealed record PassPeriod(int Months = 0, int Days = 0)
{
    public const int MaxMonths = 120;
    public const int MaxDays = 3_660;
}
