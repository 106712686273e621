namespace Actors;

/// <summary>Says who made a change.</summary>
public static class ActorTexts
{
    public static string Describe(this Language language, NamedActor actor)
    {
        var who = language.Translate(GetName(actor));
        return actor.Via is { } operation ? $"{who} · {language.Translate(GetLabel(operation))}" : who;
    }

    internal static LocalizableText GetLabel(ActorKind kind) =>
        kind switch
        {
            ActorKind.Staff => Translatable("Staff"),
            ActorKind.ApiKey => Translatable("API key"),
            ActorKind.Guest => TranslatableIn("actor", "The guest"),
            ActorKind.Attendee => TranslatableIn("actor", "The attendee"),
            ActorKind.Source => TranslatableIn("actor", "The dossier source"),
            ActorKind.Shop => TranslatableIn("actor", "The ticket shop"),
            ActorKind.Scanner => TranslatableIn("actor", "The scanner that added it"),
            ActorKind.System => TranslatableIn("actor", "Automatic"),
            _ => TranslatableIn("actor", "Author not recorded"),
        };

    private static LocalizableText GetName(NamedActor actor) =>
        actor switch
        {
            { Kind: ActorKind.ApiKey, Name: { } name } => Translatable("API key “{name}”", name),
            { Name: { } name } => Verbatim(name),
            { Kind: ActorKind.Staff } => TranslatableIn("actor", "A former staff member"),
            _ => GetLabel(actor.Kind),
        };

    private static LocalizableText GetLabel(ParentOperation operation) =>
        operation switch
        {
            ParentOperation.Import => TranslatableIn("change", "by an import"),
            ParentOperation.Undo => TranslatableIn("change", "by an undo"),
            ParentOperation.BulkAction => TranslatableIn("change", "by a bulk action"),
            ParentOperation.HandOver => TranslatableIn("change", "by a hand-over"),
            ParentOperation.CallOff => TranslatableIn("change", "after a call-off"),
            _ => TranslatableIn("change", "repeated after a restore"),
        };
}
