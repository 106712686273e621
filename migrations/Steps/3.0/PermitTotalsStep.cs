namespace Actors.Migrations;

/// <summary>
/// Moves the numbers of <c>permit_total</c> and <c>permit_removed_count</c> to the platform's totals.
/// </summary>
/// <remarks>
/// Both have removed records only by month. These count on the month's first day, and in the backlog on its last. The
/// rebuild adds the records that are still stored.
/// </remarks>
[Step("3.0", "620-permits-totals")]
internal sealed class PermitTotalsStep : IStep
{
    private const string Register = "manual";
    private const string ByMonthOnly = "permits.by-month-only";
    private const string DecisionOnly = "permits.decision-only";
    private const string DossierGap = "permits.dossiers";

    /// <summary>The ID of a sample department is its prefix and twelve digits.</summary>
    private const string IsRealSql = "NOT (group_id LIKE 'sample-%' AND length(group_id) = 19)";

    private enum Measure
    {
        Submitted = 1,
        Backlog = 5,
        Delay = 6,
        Renewed = 8,
        Checked = 9,
        OpenAlerts = 10,
        Expiring = 11,
        UncountedUntil = 12,
    }

    public void Run(StoredData data)
    {
        var sums = new Sums();
        AddDecisions(data, sums);
        AddTotals(data, sums);
        foreach (var month in sums.ListDays(DecisionOnly))
        {
            sums.MarkGap("permits", GetEndOfMonth(month));
        }

        sums.Write(data);
        data.Execute(
            $"""
            INSERT INTO total_name (kind, dimension, name)
              SELECT 'departments', group_id, max(group_label) FROM permit_removed_count
              WHERE group_label <> '' AND {IsRealSql} GROUP BY group_id;
            DROP TABLE permit_removed_count;
            DROP TABLE permit_total
            """
        );
        data.RequestRebuild("permit-totals");
    }

    private static void AddDecisions(StoredData data, Sums sums)
    {
        foreach (var row in data.Stream($"SELECT * FROM permit_removed_count WHERE {IsRealSql}"))
        {
            var group = row.Get<string>("group_id");
            var month = row.Get<int>("month");
            var state = row.Get<int>("state");
            var amount = row.Get<long>("amount");
            var length = row.Get<bool>("is_long") ? "long" : "short";
            var measure = state switch
            {
                _ when group == Register => "permits.issued",
                3 => "permits.accepted",
                4 => "permits.refused",
                _ => "permits.dismissed",
            };
            sums.Add(measure, month, group, amount);
            sums.Add("permits.removed", month, $"{group}/{state}/{length}/{row.Get<string>("nationality")}", amount);
            sums.Add(ByMonthOnly, month, group, amount);
            if (group != Register)
            {
                sums.Add(DecisionOnly, month, group, amount);
                sums.MarkGap(DossierGap, GetEndOfMonth(month));
            }
        }
    }

    private static void AddTotals(StoredData data, Sums sums)
    {
        foreach (var row in data.Stream($"SELECT * FROM permit_total WHERE {IsRealSql} ORDER BY day"))
        {
            var group = row.Get<string>("group_id");
            var day = row.Get<int>("day");
            var bucket = row.Get<int>("bucket");
            var amount = row.Get<long>("amount");
            switch ((Measure)row.Get<int>("measure"))
            {
                case Measure.Submitted:
                    sums.Add("permits.submitted", day, group, amount);
                    sums.Add(ByMonthOnly, day, group, amount);
                    sums.MarkGap(DossierGap, GetEndOfMonth(day));
                    break;
                case Measure.Backlog:
                    var nextMonth = GetEndOfMonth(day) + 1;
                    sums.Add("permits.backlog", nextMonth - 1, $"{group}/{bucket}", amount);
                    sums.Add("permits.backlog", nextMonth, $"{group}/{bucket}", -amount);
                    sums.Add(ByMonthOnly, day, group, amount);
                    sums.MarkGap(DossierGap, GetEndOfMonth(nextMonth));
                    break;
                case Measure.Delay:
                    // Only a dossier that left all its figures has a row here. A negative bucket is an unknown delay.
                    sums.Add(DecisionOnly, day, group, -amount);
                    sums.Add("permits.delay", day, $"{group}/{bucket}", bucket < 0 ? 0 : amount);
                    break;
                case Measure.Renewed:
                    sums.Add("permits.renewed", day, Register, amount);
                    sums.Add(ByMonthOnly, day, Register, amount);
                    break;
                case Measure.Checked:
                    sums.Add("permits.checked", day, Register, amount);
                    break;
                case Measure.OpenAlerts:
                    sums.Observe("permits.open-alerts", day, group, amount);
                    break;
                case Measure.Expiring:
                    sums.Observe("permits.expiring", day, group, amount);
                    break;
                case Measure.UncountedUntil:
                    sums.MarkGap("permits", day);
                    sums.MarkGap("permits.renewals-and-checks", day);
                    break;
            }
        }
    }

    private static int GetEndOfMonth(int firstDay) => DateOnly.FromDayNumber(firstDay).AddMonths(1).DayNumber - 1;

    private sealed class Sums
    {
        private readonly Dictionary<(string Measure, int Day, string Dimension), long> _amounts = [];
        private readonly Dictionary<(string Measure, string Dimension), long> _levels = [];
        private readonly Dictionary<string, int> _gaps = new(StringComparer.Ordinal);

        public void Add(string measure, int day, string dimension, long amount) =>
            _amounts[(measure, day, dimension)] = _amounts.GetValueOrDefault((measure, day, dimension)) + amount;

        /// <summary>Turns a value into its change. Under the empty ID, -1 meant that no value was known.</summary>
        public void Observe(string measure, int day, string group, long value)
        {
            SetLevel(measure, day, group, Math.Max(value, 0));
            if (group.Length == 0)
            {
                SetLevel(measure, day, "*", value < 0 ? 0 : 1);
            }
        }

        public void MarkGap(string subject, int lastDay) =>
            _gaps[subject] = Math.Max(_gaps.GetValueOrDefault(subject), lastDay);

        public List<int> ListDays(string measure) =>
            [.. _amounts.Where(sum => sum.Key.Measure == measure && sum.Value > 0).Select(sum => sum.Key.Day)];

        public void Write(StoredData data)
        {
            var today = DateOnly.FromDateTime(data.Now.UtcDateTime).DayNumber;
            data.Insert(
                "total",
                "measure, day, dimension, amount",
                _amounts
                    .Where(sum => sum.Value != 0)
                    .Select(sum => new object?[] { sum.Key.Measure, sum.Key.Day, sum.Key.Dimension, sum.Value })
            );
            data.Insert(
                "data_gap",
                "subject, last_day",
                _gaps.Select(gap => new object?[] { gap.Key, Math.Min(gap.Value, today) })
            );
        }

        private void SetLevel(string measure, int day, string dimension, long level)
        {
            Add(measure, day, dimension, level - _levels.GetValueOrDefault((measure, dimension)));
            _levels[(measure, dimension)] = level;
        }
    }
}
