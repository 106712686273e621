namespace Actors.SystemKit;

/// <summary>Makes up entries, exits and undos for a door that has one reader in each zone.</summary>
/// <remarks>
/// Offline scans wait in a backlog and are uploaded in random order. An exit can therefore arrive before its entry, and
/// an undo before its target.
/// </remarks>
/// <param name="readers">The door's readers, in the order of <see cref="TestRules.Zones"/>.</param>
internal sealed class ZoneScanSource(TestCampaign campaign, ImmutableArray<Guid> readers) : IScanSource
{
    private const int OfflinePercent = 25;
    private const int UndoPercent = 10;
    private const int ExitPercent = 30;
    private const int OverridePercent = 5;
    private const int OfflineRefusalPercent = 15;

    /// <summary>The share of scans made by a random reader. That reader may not undo the scans of another.</summary>
    private const int RandomReaderPercent = 20;

    /// <summary>The share of scans of a certificate that was used earlier, possibly before a fault.</summary>
    private const int ReturningPercent = 20;

    private const int MaxBacklog = 8;
    private const int MaxBatchSize = 3;
    private const int MaxUndoTargets = 6;

    private readonly List<SimulatedScan> _backlog = [];
    private readonly List<SimulatedScan> _undoTargets = [];

    public SimulatedScan[] GetNextScans()
    {
        while (_backlog.Count < MaxBacklog)
        {
            var isOnline = !Chance(OfflinePercent);
            var scan = _undoTargets.Count > 0 && Chance(UndoPercent) ? CreateUndo(isOnline) : CreateScan(isOnline);
            if (isOnline)
            {
                return [scan];
            }

            _backlog.Insert(Random.Shared.Next(_backlog.Count + 1), scan);
        }

        var batch = _backlog.Where(waiting => waiting.Reader == _backlog[0].Reader).Take(MaxBatchSize).ToArray();
        Array.ForEach(batch, uploaded => _backlog.Remove(uploaded));
        return batch;
    }

    public bool HasBacklog(Guid reader) => _backlog.Exists(scan => scan.Reader == reader);

    private static bool Chance(int percent) => Random.Shared.Next(100) < percent;

    private static string ChooseOfflineAnswer(bool isExit)
    {
        if (isExit)
        {
            return Answers.Left;
        }

        return Chance(OfflineRefusalPercent) ? Answers.Duplicate : Answers.Admitted;
    }

    private SimulatedScan CreateScan(bool isOnline)
    {
        var certificate = Chance(ReturningPercent) ? campaign.PickUsedCertificate() : campaign.NextCertificate();

        // Most scans of a certificate are in one zone, so that the doors compete for its entries there.
        var usualZoneIndex = certificate.ToByteArray()[0] % readers.Length;
        var isExit = Chance(ExitPercent);
        var scan = CreateEvent(certificate, usualZoneIndex, isOnline) with
        {
            Type = isExit ? SimulatedScan.ExitType : SimulatedScan.EntryType,
            Answer = isOnline ? Answers.Ask : ChooseOfflineAnswer(isExit),
            OverridesPolicy = !isExit && Chance(OverridePercent),
        };
        if (_undoTargets.Count == MaxUndoTargets)
        {
            _undoTargets.RemoveAt(0);
        }

        _undoTargets.Add(scan);
        return scan;
    }

    private SimulatedScan CreateUndo(bool isOnline)
    {
        var target = _undoTargets[Random.Shared.Next(_undoTargets.Count)];
        return CreateEvent(target.Certificate, readers.IndexOf(target.Reader), isOnline) with
        {
            Type = SimulatedScan.UndoType,
            Related = target.Event,
        };
    }

    private SimulatedScan CreateEvent(Guid certificate, int usualZoneIndex, bool isOnline)
    {
        var index = Chance(RandomReaderPercent) ? Random.Shared.Next(readers.Length) : usualZoneIndex;
        return new SimulatedScan(certificate, Guid.NewGuid(), readers[index], TimeProvider.System.GetUtcNow(), isOnline)
        {
            Zone = TestRules.Zones[index].Id,
            TicketType = TestCampaign.GetTicketType(certificate),
        };
    }
}
