namespace Actors.Migrations;

/// <summary>
/// Converts the French sentences that 0.1 stored to codes, which are JSON arrays such as <c>["NotAList","champs"]</c>.
/// In a pattern, <c>*</c> matches any text, which becomes an argument.
/// </summary>
internal static class PermitSentences
{
    private const int MaxArgumentLength = 150;

    private static readonly (string Code, string Pattern)[] s_faults =
    [
        ("DuplicateField", "« * » est là deux fois : la première compte"),
        ("FieldNotADate", "« * » est « * », qui n'est pas une date"),
        ("NotADate", "* est « * », qui n'est pas une date"),
        ("NotAnObject", "* n'est pas un objet"),
        ("NotAList", "* n'est pas une liste"),
        ("NotText", "* n'est pas un texte"),
        ("NotUnicode", "* n'est pas de l'Unicode"),
        ("NotAnInteger", "* n'est pas un nombre entier"),
        ("StateMissing", "metadata.state manque"),
        ("StateUnknown", "metadata.state est « * », un état inconnu"),
        ("InitiatedAtMissing", "metadata.initiated_at manque : le délai de construction n'est pas surveillé"),
        ("ReceivedAtMissing", "metadata.received_at manque : le délai d'instruction n'est pas surveillé"),
        ("ProcessedAtMissing", "metadata.processed_at manque : le dossier n'est dans aucun rapport mensuel"),
        ("BirthDateMissing", "« Date de naissance » manque : l'autorisation ne peut pas être vérifiée"),
        ("GroupMissing", "metadata.group.id manque : le dossier n'est à aucun groupe"),
    ];

    private static readonly (string Code, string Pattern)[] s_runErrors =
    [
        ("Interrupted", "Le processus s'est arrêté ; la tâche recommence."),
        ("Unexpected", "* : voir le journal du serveur."),
        ("KintoTruncated", "La réponse de Kinto s'interrompt ; la tâche réessaiera."),
        ("KintoCredentials", "Kinto refuse l'identifiant ou le mot de passe (DS_API_LOGIN, DS_API_PASSWORD)."),
        ("KintoNotFound", "Kinto ne connaît pas * (DS_API)."),
        ("KintoNotJson", "Kinto a répondu autre chose que du JSON (DS_API)."),
        ("KintoRejected", "Kinto refuse la demande (*)."),
        ("KintoTimeout", "Kinto ne répond pas ; la tâche réessaiera."),
        ("KintoUnavailable", "Kinto répond * ; la tâche réessaiera."),
        ("KintoUnreachable", "Kinto est injoignable (*) ; la tâche réessaiera."),
    ];

    /// <summary>The index of each is the number of its reason.</summary>
    private static readonly string[] s_closeReasons =
    [
        "l'état du dossier n'est plus connu",
        "les dates de l'APT ont été corrigées",
        "une réponse a été envoyée",
        "le délai a été recalculé",
        "le dossier est repassé en construction",
        "le dossier est passé en instruction",
        "le dossier a été accepté",
        "le dossier a été refusé",
        "le dossier a été classé sans suite",
    ];

    /// <summary>Any other text is returned unchanged, and is shown as it is.</summary>
    public static string ConvertFault(string text) =>
        Convert(text.Replace(" a un élément qui", "[]", StringComparison.Ordinal), s_faults) ?? text;

    /// <inheritdoc cref="ConvertFault"/>
    public static string ConvertRunError(string text)
    {
        // Orleans' message about a timeout names the grain, and no erasure would find a dossier's key there.
        var namesDossier = text.Contains("/dossier:", StringComparison.Ordinal);
        return namesDossier ? Encode("Unexpected", [nameof(TimeoutException)]) : Convert(text, s_runErrors) ?? text;
    }

    public static int? FindCloseReason(string text) =>
        s_closeReasons.IndexOf(text) is >= 0 and var index ? index : null;

    private static string? Convert(string text, (string Code, string Pattern)[] sentences)
    {
        foreach (var (code, pattern) in sentences)
        {
            if (Match(pattern, text) is { } arguments)
            {
                return Encode(code, arguments);
            }
        }

        return null;
    }

    private static string Encode(string code, string[] arguments)
    {
        var parts = arguments.Select(text => text.Length <= MaxArgumentLength ? text : text[..MaxArgumentLength] + "…");
        return new JsonArray([.. parts.Prepend(code).Select(part => JsonValue.Create(part))]).ToText();
    }

    /// <summary>Returns the value of each <c>*</c> in the pattern, or null if the text does not match.</summary>
    private static string[]? Match(string pattern, string text)
    {
        var literals = pattern.Split('*');
        if (!text.StartsWith(literals[0], StringComparison.Ordinal))
        {
            return null;
        }

        var values = new List<string>();
        var rest = text[literals[0].Length..];
        foreach (var literal in literals.Skip(1))
        {
            var end = rest.IndexOf(literal, StringComparison.Ordinal);
            if (end < 0)
            {
                return null;
            }

            values.Add(rest[..end]);
            rest = rest[(end + literal.Length)..];
        }

        return rest.Length == 0 ? values.ToArray() : null;
    }
}
