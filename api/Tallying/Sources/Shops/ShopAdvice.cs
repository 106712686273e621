namespace Actors.Api.Tallying.Sources;

/// <summary>A <see cref="ShopNotice"/> before its translation.</summary>
internal sealed record ShopAdvice(string Code, LocalizableText Message, LocalizableText Remedy)
{
    public ShopNotice Translate(Language language) =>
        new(Code, language.Translate(Message), language.Translate(Remedy));
}
