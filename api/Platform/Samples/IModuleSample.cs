namespace Actors.Api.Samples;

/// <summary>A module's part of the sample data. It touches only records whose IDs it derives from the set.</summary>
public interface IModuleSample
{
    ProductModule Product { get; }

    /// <summary>Creates the sample. It may run again after an interruption, and in two processes at once.</summary>
    Task AddAsync(Caller caller, SampleSet samples);

    /// <summary>Deletes the sample, which may be incomplete or absent.</summary>
    Task RemoveAsync(SampleSet samples);

    /// <summary>Says how to try the sample. Returns null if it has expired or was deleted by hand.</summary>
    Task<SampleGuide?> DescribeAsync(
        Caller caller,
        SampleSet samples,
        Language language,
        CancellationToken cancellationToken
    );
}
