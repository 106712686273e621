namespace Actors.Importing;

/// <summary>The words of an English, French or German header. They settle what the values leave open.</summary>
internal sealed class HeaderWords
{
    /// <summary>Shorter stems match only whole words, so that "fin" is not found in "final".</summary>
    private const int MinStemLength = 5;

    private static readonly string[] s_dateWords = StatusWords.ToKeys("date, datum");
    private static readonly string[] s_agentWords = StatusWords.ToKeys("by, par, von, durch");
    private static readonly string[] s_deadlineStems = StatusWords.ToKeys("deadline, limite, frist");
    private static readonly string[] s_expiryWords = StatusWords.ToKeys("expire, expires");

    /// <summary>These name an event that ends a ticket or a permit, but are no status on their own.</summary>
    private static readonly string[] s_withdrawalStems = StatusWords.ToKeys(
        "refund, withdraw, revocation, suspend, surrender, résili, révocation, widerruf, rücktritt, abmeld, erstatt"
    );

    private static readonly string[] s_paidWords = StatusWords.ToKeys(
        "paid, payé, payée, payés, réglé, réglée, versé, encaissé, bezahlt, gezahlt"
    );

    private static readonly string[] s_fillers = StatusWords.ToKeys(
        "date, datum, on, at, le, am, amount, total, montant, betrag, eur, usd, gbp, chf"
    );

    private readonly string _text;
    private readonly string _key;
    private readonly List<string> _words;

    public HeaderWords(string header)
    {
        _text = header;
        _key = NameKey.From(header);
        _words = StatusWords.GetWords(header).ConvertAll(WithoutDateWord);
    }

    /// <summary>Whether it says who did something, as "Approved by" does.</summary>
    public bool NamesAgent => _words is [_, .., var last] && s_agentWords.Contains(last);

    public bool MentionsPaid => _words.Intersect(s_paidWords, StringComparer.Ordinal).Any();

    /// <summary>Whether it says no more than "Paid on" or "Amount paid", unlike "Subs paid".</summary>
    public bool SaysOnlyPaid =>
        _words.Except(s_fillers, StringComparer.Ordinal).ToList() is [var word] && s_paidWords.Contains(word);

    /// <summary>Whether it names a limit, as "Expires" does, and not an event, as "Expired" does.</summary>
    public bool NamesDeadline =>
        Mentions(s_deadlineStems)
        || (
            _words.Intersect(s_expiryWords, StringComparer.Ordinal).Any()
            && !_text.Contains("expiré", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>What a date, an amount or a name under this header says about its row, or null if nothing.</summary>
    public RowStatus? Meaning
    {
        get
        {
            if (NamesDeadline)
            {
                return null;
            }

            var named = _words.Select(StatusWords.ReadValue).Append(StatusWords.ReadHeader(_text)).Max();
            return named is null && Mentions(s_withdrawalStems) ? RowStatus.Cancelled : named;
        }
    }

    /// <param name="stems">The result of <see cref="StatusWords.ToKeys"/>.</param>
    public bool Mentions(string[] stems) =>
        Array.Exists(stems, stem =>
            stem.Length >= MinStemLength
                ? _key.Contains(stem, StringComparison.Ordinal)
                : _words.Contains(stem, StringComparer.Ordinal)
        );

    /// <summary>Returns the rest of a compound such as "enddate" or "Stornodatum".</summary>
    private static string WithoutDateWord(string word)
    {
        foreach (var affix in s_dateWords.Where(affix => word.Length > affix.Length))
        {
            if (word.StartsWith(affix, StringComparison.Ordinal))
            {
                return word[affix.Length..];
            }

            if (word.EndsWith(affix, StringComparison.Ordinal))
            {
                return word[..^affix.Length];
            }
        }

        return word;
    }
}
