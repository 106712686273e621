using Actors.Api.Reports;

namespace Actors.Api.Notifications;

/// <summary>The notifications' part of the report of a period.</summary>
internal sealed class NotificationsReport : IModuleReport
{
    public ProductModule Product => NotificationsGrainModule.Product;

    public LocalizableText Title { get; } = Translatable("Notifications");

    public IReadOnlyList<ReportFigure> Figures { get; } =
    [
        new("notifications", Translatable("Notifications, one for each recipient"), NotificationMeasures.Notifications),
        new("messages", Translatable("Messages"), NotificationMeasures.Messages),
        new("pushes-sent", Translatable("Deliveries sent"), NotificationMeasures.SentPushes),
        new("pushes-failed", Translatable("Deliveries refused"), NotificationMeasures.FailedPushes),
        new("pushes-expired", Translatable("Deliveries expired"), NotificationMeasures.ExpiredPushes),
        new("pushes-gone", Translatable("Deliveries to unsubscribed devices"), NotificationMeasures.GonePushes),
    ];
}
