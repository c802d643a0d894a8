package health.countersign.server;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.ReaderException;
import com.google.zxing.Result;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.multi.qrcode.QRCodeMultiReader;
import com.microsoft.playwright.Locator;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.imageio.ImageIO;

/** Reads QR codes with ZXing, which is independent of the library that draws them. */
final class QrCodeDecoder {
    private QrCodeDecoder() {}

    /** Returns the texts of the QR codes on a canvas. */
    static List<String> decode(Locator canvas) throws IOException, ReaderException {
        String png = (String) canvas.evaluate("canvas => canvas.toDataURL().split(',')[1]");
        BufferedImage image =
                ImageIO.read(new ByteArrayInputStream(Base64.getDecoder().decode(png)));
        int width = image.getWidth();
        int height = image.getHeight();
        var pixels = new RGBLuminanceSource(width, height, image.getRGB(0, 0, width, height, null, 0, width));
        // QRCodeReader tries only one set of finder patterns, and therefore misses some valid codes.
        return Arrays.stream(new QRCodeMultiReader().decodeMultiple(new BinaryBitmap(new HybridBinarizer(pixels))))
                .map(Result::getText)
                .toList();
    }
}
