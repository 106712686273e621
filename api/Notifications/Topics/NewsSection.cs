namespace Actors.Api.Notifications;

/// <summary>Links the public start page to the subscription page, while there are topics.</summary>
internal sealed class NewsSection(TopicStore topics) : IStartPageSection
{
    private const int MaxNamedTopics = 5;

    public ProductModule Product => NotificationsGrainModule.Product;

    public LocalizableText Heading => Translatable("News and alerts");

    public async Task<IReadOnlyList<StartPageLink>> ListAsync(Language language, CancellationToken cancellationToken)
    {
        var offered = await topics.ListAsync(cancellationToken);
        var names = string.Join(" · ", offered.Take(MaxNamedTopics).Select(topic => topic.Name));
        var detail = offered.Length > MaxNamedTopics ? $"{names}…" : names;
        return offered.IsEmpty ? [] : [new(NewsEndpoints.PagePath, language.L("Subscribe to notifications"), detail)];
    }
}
