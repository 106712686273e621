namespace Actors.Api.StaffConsole.Components;

/// <summary>The vertical axis of a chart: equal steps of a round size, from zero to at least the highest value.</summary>
internal sealed record ChartScale(long Step, int StepCount)
{
    private const int MaxStepCount = 4;
    private static readonly int[] s_roundFactors = [1, 2, 3, 5];

    public long Top => Step * StepCount;

    public static ChartScale For(long highest)
    {
        for (var magnitude = 1L; ; magnitude *= 10)
        {
            foreach (var factor in s_roundFactors)
            {
                var step = factor * magnitude;
                var stepCount = (highest + step - 1) / step;
                if (stepCount <= MaxStepCount)
                {
                    return new ChartScale(step, (int)Math.Max(1, stepCount));
                }
            }
        }
    }
}
