namespace Actors.Bench.Width;

/// <summary>How users reach a feature.</summary>
internal enum Interface
{
    Api,
    Hub,
    Page,
    Console,
    Command,
}

/// <summary>One row of the benchmark.</summary>
/// <param name="Name">The feature, without anything that differs between sizes or runs.</param>
/// <param name="Floor">What one item is compared with.</param>
internal sealed record Step(string Name, Floor Floor, Interface Interface = Interface.Api);

/// <summary>What a step used in one installation.</summary>
/// <param name="Items">The number of rows, requests or messages that the step handled.</param>
/// <param name="PeakMegabytes">The most anonymous memory, which is the part that the kernel cannot reclaim.</param>
internal sealed record Cost(int Items, TimeSpan CpuTime, long BytesWritten, long PeakMegabytes, TimeSpan Elapsed)
{
    public double MillisecondsPerItem => CpuTime.TotalMilliseconds / Items;

    public double KilobytesPerItem => BytesWritten / 1e3 / Items;
}
