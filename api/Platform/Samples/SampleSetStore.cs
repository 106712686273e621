namespace Actors.Api.Samples;

/// <summary>Stores the installation's only <see cref="SampleSet"/>.</summary>
public sealed class SampleSetStore(SecretStore secrets)
{
    public async Task<SampleSet?> FindAsync(CancellationToken cancellationToken) =>
        await secrets.ReadAsync(SecretSetting.SampleData, cancellationToken) is { } stored
            ? JsonSerializer.Deserialize<SampleSet>(stored)
            : null;

    /// <summary>Returns the set for a simulator's route, which answers 404 without sample data.</summary>
    public async Task<SampleSet> GetAsync(CancellationToken cancellationToken) =>
        await FindAsync(cancellationToken) is { IsBeingRemoved: false } set
            ? set
            : throw new ProblemException(Problem.NotFound);

    /// <summary>Changes the set atomically, and returns the result. Null means that there is no sample data.</summary>
    internal async Task<SampleSet?> ChangeAsync(Func<SampleSet?, SampleSet?> change)
    {
        SampleSet? changed = null;
        await secrets.ChangeAsync(
            SecretSetting.SampleData,
            static () => "null"u8.ToArray(),
            stored =>
            {
                changed = change(JsonSerializer.Deserialize<SampleSet>(stored));
                return JsonSerializer.SerializeToUtf8Bytes(changed);
            },
            CancellationToken.None
        );
        return changed;
    }
}
