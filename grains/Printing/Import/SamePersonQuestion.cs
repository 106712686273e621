using Actors.Importing;

namespace Actors.Printing;

/// <summary>Asks whether rows are about stored members, whose files, history and limits they would inherit.</summary>
internal static class SamePersonQuestion
{
    public const string Same = "same";
    public const string Other = "other";

    public static ImportQuestion Create(string id, LocalizableText text, int count) =>
        new(
            id,
            Translatable("Same person or another?"),
            text,
            count,
            [new(Other, Translatable("Another person")), new(Same, Translatable("The same person"))]
        );
}
