namespace Actors.Permits;

/// <summary>
/// Converts French sentences, which version 0.1.0 stored, into codes. Do not edit the sentences in this class: they are
/// never shown, and must match the stored data exactly. In a pattern, <c>*</c> matches any text.
/// </summary>
internal static class LegacyTexts
{
    private const string ArrayElementSuffix = " a un élément qui";

    private static readonly (DossierFault Code, string Pattern)[] s_faultPatterns =
    [
        (DossierFault.DuplicateField, "« * » est là deux fois : la première compte"),
        (DossierFault.FieldNotADate, "« * » est « * », qui n'est pas une date"),
        (DossierFault.NotADate, "* est « * », qui n'est pas une date"),
        (DossierFault.NotAnObject, "* n'est pas un objet"),
        (DossierFault.NotAList, "* n'est pas une liste"),
        (DossierFault.NotText, "* n'est pas un texte"),
        (DossierFault.NotUnicode, "* n'est pas de l'Unicode"),
        (DossierFault.NotAnInteger, "* n'est pas un nombre entier"),
        (DossierFault.StateMissing, "metadata.state manque"),
        (DossierFault.StateUnknown, "metadata.state est « * », un état inconnu"),
        (
            DossierFault.InitiatedAtMissing,
            "metadata.initiated_at manque : le délai de construction n'est pas surveillé"
        ),
        (DossierFault.ReceivedAtMissing, "metadata.received_at manque : le délai d'instruction n'est pas surveillé"),
        (DossierFault.ProcessedAtMissing, "metadata.processed_at manque : le dossier n'est dans aucun rapport mensuel"),
        (DossierFault.BirthDateMissing, "« Date de naissance » manque : l'autorisation ne peut pas être vérifiée"),
        (DossierFault.GroupMissing, "metadata.group.id manque : le dossier n'est à aucun groupe"),
    ];

    private static readonly (RunError Code, string Pattern)[] s_runErrorPatterns =
    [
        (RunError.Interrupted, "Le processus s'est arrêté ; la tâche recommence."),
        (RunError.Unexpected, "* : voir le journal du serveur."),
        (RunError.KintoTruncated, "La réponse de Kinto s'interrompt ; la tâche réessaiera."),
        (RunError.KintoCredentials, "Kinto refuse l'identifiant ou le mot de passe (DS_API_LOGIN, DS_API_PASSWORD)."),
        (RunError.KintoNotFound, "Kinto ne connaît pas * (DS_API)."),
        (RunError.KintoNotJson, "Kinto a répondu autre chose que du JSON (DS_API)."),
        (RunError.KintoRejected, "Kinto refuse la demande (*)."),
        (RunError.KintoTimeout, "Kinto ne répond pas ; la tâche réessaiera."),
        (RunError.KintoUnavailable, "Kinto répond * ; la tâche réessaiera."),
        (RunError.KintoUnreachable, "Kinto est injoignable (*) ; la tâche réessaiera."),
    ];

    /// <summary>Converts a stored French fault to a <see cref="CodedText"/>. Other text is unchanged.</summary>
    public static string UpgradeFault(string stored) =>
        Upgrade(stored.Replace(ArrayElementSuffix, "[]", StringComparison.Ordinal), s_faultPatterns) ?? stored;

    /// <summary>Converts a stored French run error to a <see cref="CodedText"/>. Other text is unchanged.</summary>
    public static string UpgradeRunError(string stored) => Upgrade(stored, s_runErrorPatterns) ?? stored;

    public static AlertCloseReason? FindCloseReason(string? stored) =>
        stored switch
        {
            "les dates de l'APT ont été corrigées" => AlertCloseReason.DatesCorrected,
            "une réponse a été envoyée" => AlertCloseReason.Answered,
            "le délai a été recalculé" => AlertCloseReason.DeadlineRecalculated,
            "le dossier est repassé en construction" => AlertCloseReason.Initiated,
            "le dossier est passé en instruction" => AlertCloseReason.Received,
            "le dossier a été accepté" => AlertCloseReason.Accepted,
            "le dossier a été refusé" => AlertCloseReason.Refused,
            "le dossier a été classé sans suite" => AlertCloseReason.Dismissed,
            "l'état du dossier n'est plus connu" => AlertCloseReason.StateUnknown,
            _ => null,
        };

    private static string? Upgrade<TCode>(string stored, (TCode Code, string Pattern)[] sentences)
        where TCode : struct, Enum
    {
        foreach (var (code, pattern) in sentences)
        {
            if (Match(pattern, stored) is { } values)
            {
                return CodedText.Encode(code, values);
            }
        }

        return null;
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
