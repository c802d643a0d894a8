package health.countersign.platform.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;

/**
 * Stops reading from a connection while the peer is not reading from it. Vert.x answers some frames automatically, such
 * as WebSocket pings, and the unread replies would otherwise accumulate without limit.
 */
final class ReadBackpressureHandler extends ChannelInboundHandlerAdapter {
    private boolean paused;

    private ReadBackpressureHandler() {}

    static void install(HttpConnection connection) {
        ((HttpServerConnection) connection).channelHandlerContext().pipeline().addFirst(new ReadBackpressureHandler());
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        boolean writable = context.channel().isWritable();
        if (!writable && context.channel().config().isAutoRead()) {
            paused = true;
            context.channel().config().setAutoRead(false);
        } else if (writable && paused) {
            paused = false;
            context.channel().config().setAutoRead(true);
        }
        context.fireChannelWritabilityChanged();
    }
}
