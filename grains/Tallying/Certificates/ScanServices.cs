using Actors.Privacy;

namespace Actors.Tallying;

/// <summary>The dependencies that certificate grains need to decide a scan. All grains of a silo share one instance.</summary>
internal sealed class ScanServices(
    ITallyLog log,
    PassageStore passages,
    EntryRulesCache rules,
    IGrainFactory grains,
    RetentionPeriods retention,
    IOptions<TallyingOptions> options
)
{
    public ITallyLog Log => log;

    public PassageStore Passages => passages;

    public EntryRulesCache Rules => rules;

    public IGrainFactory Grains => grains;

    public TallyingOptions Options => options.Value;

    public RetentionPeriods Retention => retention;
}
