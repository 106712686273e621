using static Actors.Importing.CellKinds;

namespace Actors.Importing;

/// <summary>
/// Finds the rows that may be cancelled or unpaid although no status says so: those with a date under "Cancelled on",
/// without one under "Paid on", or with a price of which nothing is paid. The values themselves are never asked about.
/// </summary>
internal sealed class ImpliedStatuses
{
    /// <summary>Bounds the number of questions. The rows of further columns get a warning.</summary>
    private const int MaxQuestions = 40;

    private static readonly string[] s_paymentStems = StatusWords.ToKeys("payment, paiement, règlement, zahlung");
    private static readonly string[] s_priceStems = StatusWords.ToKeys(
        "price, cost, total, amount, due, prix, tarif, montant, preis, betrag, summe"
    );

    /// <summary>Parts of a price, which can be 0 for a ticket that is paid in full.</summary>
    private static readonly string[] s_surchargeStems = StatusWords.ToKeys(
        "fee, fees, tax, vat, discount, donation, frais, tva, remise, promo, don, gebühr, mwst, rabatt, spende"
    );

    private readonly ImportTable _table;
    private readonly bool _isShopExport;
    private readonly List<ColumnValues> _prices;
    private readonly List<Sign> _signs = [];
    private readonly List<(Sign Sign, RowStatus Status)> _answered = [];

    /// <param name="columns">The columns that cannot be statuses.</param>
    public ImpliedStatuses(ImportTable table, List<ColumnValues> columns, bool isShopExport)
    {
        _table = table;
        _isShopExport = isShopExport;
        var amounts = columns.FindAll(values => values.Kind is ValueKind.Amount && !Refuses(values));
        _prices = amounts.FindAll(values =>
            values.Words.Mentions(s_priceStems) && !values.Words.MentionsPaid && !IsSurcharge(values)
        );
        foreach (var values in columns.Where(values => values.Kind is not ValueKind.Link))
        {
            if (Refuses(values))
            {
                AddFilledCells(values);
            }
            else if (values.Kind is not ValueKind.Amount && Confirms(values))
            {
                AddEmptyCells(values);
            }
        }

        AddUnpaidAmounts(amounts.FindAll(ShowsPayment));
    }

    /// <summary>Returns whether a column's header says something about the validity of its rows.</summary>
    public bool Covers(ColumnValues values) => Refuses(values) || Confirms(values);

    /// <summary>Asks one question for each sign, unless its rows are already refused.</summary>
    /// <param name="getStated">Returns the status that the status columns give a row.</param>
    public void Ask(QuestionList questions, StatusChoices choices, Func<SheetRow, RowStatus> getStated)
    {
        foreach (var sign in _signs.Where(sign => sign.NeedsAnswer).Take(MaxQuestions))
        {
            var rows = _table.Rows.Where(sign.Matches).ToList();
            if (rows.TrueForAll(row => getStated(row) is RowStatus.OnHold or RowStatus.Cancelled))
            {
                continue;
            }

            var column = sign.Values.Column;
            var topic = StatusColumn.GetTopic(sign.Values);
            var question = new ImportQuestion($"status-{column}-implied", topic, sign.Text, rows.Count, choices.All)
            {
                Column = column,

                // If every row has the sign, the column may mean something else.
                Suggestion = rows.Count < _table.Rows.Count ? choices.ToAnswer(sign.Likely) : null,
            };
            _answered.Add((sign, StatusChoices.ToStatus(questions.Ask(question))));
        }

        _signs.RemoveAll(sign => _answered.Exists(answer => answer.Sign == sign));
    }

    public RowStatus GetStatus(SheetRow row) =>
        _answered.Where(answer => answer.Sign.Matches(row)).Select(answer => answer.Status).DefaultIfEmpty().Max();

    /// <summary>Returns a warning if a row has a sign that no question covers.</summary>
    public ImportProblem? FindWarning(SheetRow row) => _signs.Find(sign => sign.Matches(row))?.Warning;

    private static bool Refuses(ColumnValues values) => values.Words.Meaning > RowStatus.Valid;

    private static bool IsSurcharge(ColumnValues values) => values.Words.Mentions(s_surchargeStems);

    private static bool IsMissing(string cell) => IsBlank(cell) || StatusWords.IsNo(cell);

    private bool Confirms(ColumnValues values)
    {
        var namesValidity = _isShopExport
            ? values.Words.Meaning is RowStatus.Valid && !ShopExports.IsStandardHeader(values.Header)
            : StatusWords.IsEvidence(values.Header);
        return namesValidity || ShowsPayment(values);
    }

    /// <summary>In a shop's export, "Order paid" is about the ticket. In a club's list, "Subs paid" is not.</summary>
    private bool ShowsPayment(ColumnValues values)
    {
        if (!_isShopExport)
        {
            return values.Words.SaysOnlyPaid;
        }

        var isPaymentDate = values.Kind is ValueKind.Date && values.Words.Mentions(s_paymentStems);
        return values.Words.MentionsPaid || (isPaymentDate && !values.Words.NamesDeadline);
    }

    private void AddFilledCells(ColumnValues values)
    {
        var column = values.Column;
        var meaning = values.Words.Meaning;
        var sign = values.Kind switch
        {
            ValueKind.Date => new Sign(
                values,
                Translatable("“{name}” has a date", values.Header),
                row => !IsBlank(row[column]) && IsDate(row[column]),
                meaning
            ),

            // A refund can be partial, so nothing is suggested.
            ValueKind.Amount => new Sign(values, Translatable("“{name}” is not 0", values.Header), row =>
                IsNonZeroAmount(row[column])
            ),
            _ => new Sign(values, Translatable("“{name}” has a value", values.Header), row => !IsMissing(row[column])),
        };
        _signs.Add(sign);
    }

    /// <summary>A gap under "Approved" is more often a date that was not recorded, so it only gets a warning.</summary>
    private void AddEmptyCells(ColumnValues values)
    {
        var text = Translatable("“{name}” is empty", values.Header);
        var sign = new Sign(values, text, row => IsMissing(row[values.Column]) && !IsFree(row));
        _signs.Add(sign with { NeedsAnswer = ShowsPayment(values) });
    }

    /// <summary>Without a price, a payment of 0 cannot be told from a free ticket, so it only gets a warning.</summary>
    private void AddUnpaidAmounts(List<ColumnValues> payments)
    {
        var isAllFree = _prices.Count == 0 && !_table.Rows.Any(HasPaid);
        if (payments.MinBy(IsSurcharge) is not { } main || isAllFree)
        {
            return;
        }

        var needsAnswer = _prices.Count > 0 && !IsSurcharge(main);
        var text = needsAnswer
            ? Translatable("“{name}” is 0 although there is a price", main.Header)
            : Translatable("“{name}” is 0", main.Header);
        _signs.Add(new Sign(main, text, row => !HasPaid(row) && !IsFree(row)) { NeedsAnswer = needsAnswer });

        bool HasPaid(SheetRow row) => payments.Exists(values => IsPayment(row[values.Column]));

        // A word among the amounts has a question of its own, or says that the ticket is free.
        static bool IsPayment(string cell) => IsPositiveAmount(cell) || !(IsBlank(cell) || IsAmount(cell));
    }

    private bool IsFree(SheetRow row) =>
        _prices.Count > 0 && !_prices.Exists(values => IsPositiveAmount(row[values.Column]));

    /// <param name="Likely">The status to suggest for the matching rows, or null.</param>
    private sealed record Sign(
        ColumnValues Values,
        LocalizableText Text,
        Func<SheetRow, bool> Matches,
        RowStatus? Likely = null
    )
    {
        public bool NeedsAnswer { get; init; } = true;

        /// <summary>All rows share this instance, so that the console shows it once.</summary>
        public ImportProblem Warning { get; } =
            new(
                "status_ignored",
                Translatable("{reason} in some rows. They are imported unless you leave them out.", Text)
            )
            {
                IsAboutFile = true,
            };
    }
}
